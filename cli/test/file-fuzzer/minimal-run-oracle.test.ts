import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkMinimalRun } from "./minimal-run-oracle.test-helper.ts";

test("the minimal-run oracle notices a cause that the run without faults refutes [slow]", async (t) => {
  const file = {
    systems: ["dynamodb"],
    workload: { rate: "10/s", writes: "100%" },
    faults: [{ at: "2s", crash: "leader", for: "5s" }],
    duration: "10s",
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual(await Array.fromAsync(checkMinimalRun(run)), []);
  // The outage remains when the faults are removed.
  const rerun: FileRun["rerun"] = (command, data, ...flags) =>
    run.rerun(command, data, ...(flags.includes("--faults") ? ["--json"] : flags));
  t.regex((await Array.fromAsync(checkMinimalRun({ ...run, rerun }))).join(), /^wrong cause/);
});
