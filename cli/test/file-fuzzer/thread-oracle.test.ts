import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkThreads } from "./thread-oracle.test-helper.ts";

test("the thread oracle notices a second thread that changes the run [slow]", async (t) => {
  const file = { systems: ["mongodb"], workload: { rate: "10/s", keys: 3 }, duration: "2s" };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual(await Array.fromAsync(checkThreads(run)), []);
  const type: FileRun["type"] = (...words) =>
    run.type(...words, ...(words.at(-1) === "2" ? ["--rate", "11/s"] : []));
  t.regex((await Array.fromAsync(checkThreads({ ...run, type }))).join(), /^another result/);
});
