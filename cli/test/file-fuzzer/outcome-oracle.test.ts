import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkOutcome } from "./outcome-oracle.test-helper.ts";

async function listFailures(run: FileRun): Promise<string[]> {
  const failures: string[] = [];
  for await (const message of checkOutcome(run)) failures.push(message.split(":")[0]!);
  return failures;
}

test("the outcome oracle passes on a rollback, and notices expectations that miss it [slow]", async (t) => {
  const file = {
    systems: ["mongodb:w:1+local"],
    workload: { rate: "10/s", keys: 3 },
    faults: [{ at: "1s", isolate: "a", for: "18s" }],
    duration: "25s",
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual(await listFailures(run), []);
  // Without the fault, the expectations hold although the given outcome reports harm.
  const failures = await listFailures({ ...run, file: { ...file, faults: [] } });
  for (const name of ["acknowledged-writes-survive", "lost", "longestOutage"])
    t.true(failures.includes(`${name} holds`), `${failures}`);
  t.true(failures.includes("the expectations changed the run"));
});
