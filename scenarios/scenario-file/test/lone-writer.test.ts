import test from "ava";
import { listUnknownLeadNames } from "../../engine/runner/evaluate/lead.ts";
import { runFile } from "../run-file.test-helper.ts";

test("a single writer fails conditions only after eventually consistent reads [slow]", async (t) => {
  for (const reads of ["", "reads: strong", "reads: eventual"]) {
    const { result } = await runFile(`systems: [dynamodb]
workload: { clients: 1, workers: 1, thinkTime: 0ms, keys: 1, requests: read-then-conditional-put, ${reads} }
duration: 1s
metrics: [conditionsFailed]
expect: { holds: no-lost-updates }`);
    const { verdict, measures } = result.cases[0]!;
    t.is(verdict, "holds");
    t.is(measures.conditionsFailed!.value > 0, reads !== "reads: strong");
    t.deepEqual(listUnknownLeadNames(result), []);
  }
});
