import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkLargeTable } from "./large-table-oracle.test-helper.ts";

test("the large-table oracle notices a shrunk run that no longer fails [slow]", async (t) => {
  const file = {
    systems: ["dynamodb"],
    workload: { rate: "10/s", keys: 3, writes: "100%" },
    duration: "2s",
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual(await Array.fromAsync(checkLargeTable(run)), []);
  const type: FileRun["type"] = (command, path, ...flags) => {
    if (command === "replay") {
      const text = readFileSync(path, "utf8");
      t.regex(text, /"omitsUnusedItems": true/);
      writeFileSync(path, text.replaceAll("ack-before-quorum", "old-entry-stays"));
    }
    return run.type(command, path, ...flags);
  };
  t.regex((await Array.fromAsync(checkLargeTable({ ...run, type }))).join(), /^not reproduced/);
});
