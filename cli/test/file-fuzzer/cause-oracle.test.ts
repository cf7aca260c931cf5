import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkCauses } from "./cause-oracle.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";

test("the cause oracle notices a cause that outlasts its setting or its fault [slow]", async (t) => {
  const file = {
    systems: ["dynamodb", "mongodb", "postgres:on"],
    workload: { rate: "5/s", writes: "100%" },
    faults: [{ at: "2s", crash: ["leader", "follower"], for: "40s" }],
    duration: "70s",
  };
  for (const each of ((await runFile(createTestCli(t), file, 1)) as FileRun).cases) {
    t.deepEqual([...checkCauses(each)], []);
    const { outage } = each.facts.incidents!.find(({ kind }) => kind === "outage")!;
    const { from, until } = outage!;
    for (const reason of ["no-majority", "detection"]) {
      Object.assign(outage!, { causes: [{ reason, from: from - 200e6, until }] });
      t.regex([...checkCauses(each)].join(), new RegExp(`^gap.*long ${reason}`));
    }
  }
});
