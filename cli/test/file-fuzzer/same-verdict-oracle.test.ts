import test from "ava";
import type { Comparison } from "../../../properties/results/comparison.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkSameVerdict } from "./same-verdict-oracle.test-helper.ts";

/** Draws every request as served, and leaves the cells as they are. */
const hideUnservedRequests = (comparison: Comparison): Comparison =>
  JSON.parse(JSON.stringify(comparison), (_, value) =>
    typeof value?.asked === "number" && "fresh" in value
      ? { ...value, fresh: value.asked, stale: 0, late: 0 }
      : value,
  );

for (const fault of [{ crash: ["leader", "follower"] }, { isolate: "leader" }])
  test(`the compare oracle notices a strip that hides the unserved requests of \`${Object.keys(fault)}\` [slow]`, async (t) => {
    const file = {
      systems: ["dynamodb", "mongodb"],
      workload: { rate: "20/s", writes: "100%" },
      client: { timeout: "1s", retries: false },
      faults: [{ at: "2s", ...fault, for: "6s" }],
      duration: "12s",
    };
    const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
    t.deepEqual(await Array.fromAsync(checkSameVerdict(run)), []);
    const compare = async () => hideUnservedRequests(await run.compare());
    const complaints = await Array.fromAsync(checkSameVerdict({ ...run, compare }));
    t.regex(complaints.join("\n"), /^strip: .* draws 0 unserved, beside [1-9]/m);
  });
