import { defineHistoryCheck } from "../../properties/contracts/property.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { runExplicit } from "../engine/fuzz/explicit-run.test-helper.ts";
import { holds } from "../engine/scenario.ts";

/** Like `runExplicit`, but also returns the operations that the clients saw. */
export function runWithHistory(
  run: Parameters<typeof runExplicit>[0],
  seed = 1,
): {
  readonly result: CaseResult;
  readonly operations: readonly Operation[];
} {
  let operations: readonly Operation[] = [];
  const collector = defineHistoryCheck({
    name: "collects-the-history",
    statement: "The test receives the history.",
    source: "test",
    check(history) {
      operations = history.operations;
      return { verdict: "holds", checked: operations.length, reason: "collected" };
    },
  });
  const result = runExplicit({ ...run, expect: [holds(collector)] }, seed);
  return { result, operations };
}
