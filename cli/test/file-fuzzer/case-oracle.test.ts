import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkCaseAnswers } from "./case-oracle.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";

test("the oracle of cases notices a wrong answer beside a case that is invalid alone [slow]", async (t) => {
  const file = {
    systems: ["cassandra:ONE", "dynamo"],
    workload: { rate: "20/s", reads: "strong" },
    duration: "2s",
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  const alone = await run.rerun("run", { ...file, systems: ["cassandra:ONE"] });
  t.regex(alone.err, /reads has no effect on cassandra:ONE/);
  t.deepEqual(await Array.fromAsync(checkCaseAnswers(run)), []);

  const rerun: FileRun["rerun"] = async (command, data, ...flags) => {
    const output = await run.rerun(command, data, ...flags);
    const isJoint = command === "run" && data.cases !== undefined;
    return isJoint ? { ...output, out: output.out.replaceAll("Available", "Down") } : output;
  };
  const complaints = await Array.fromAsync(checkCaseAnswers({ ...run, rerun }));
  t.is(complaints.length, 1);
  t.regex(complaints[0]!, /^another answer: alone, own has /);
});
