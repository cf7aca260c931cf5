import { readFileSync } from "node:fs";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkBlamedIncidents, checkBrokenLimit } from "./broken-limit-oracle.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";

test("the broken-limit oracle notices a page that blames no incident, or another one [slow]", async (t) => {
  const file = {
    systems: ["dynamodb"],
    workload: { rate: "10/s", writes: "100%" },
    faults: [{ at: "2s", crash: "leader", for: "5s" }],
    duration: "10s",
    expect: { maxOutage: "1s" },
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual(await Array.fromAsync(checkBrokenLimit(run)), []);
  const check = (from: string, to: string) =>
    [
      ...checkBlamedIncidents(readFileSync(run.reportPath, "utf8").replaceAll(from, to), run.cases),
    ].join();
  t.is(check('class="broken-limit"', ""), "blamed incidents: 0 instead of 1");
  t.regex(check('data-incident="outage-1"', 'data-incident="lag-1"'), /^wrong incident/);
});
