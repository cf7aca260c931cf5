import type { Operation } from "../../sim/client/history.ts";
import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { CaseRecording } from "../results/run-result.ts";
import { check, createCase, incident } from "./cases.test-helper.ts";
import { selectRequests } from "./request-selection.ts";

interface Input extends Partial<CaseRecording> {
  /** Changes to some of the attempts 0 to 15, which are otherwise served at once. */
  readonly changes?: Record<number, object>;
  readonly maxOthers?: number;
}

function select({ changes, maxOthers, ...rest }: Input, maxAttempts: number): string {
  const operations = Array.from(
    { length: 16 },
    (_, request) =>
      ({
        request,
        phase: "load",
        outcome: "ok",
        invoked: 100,
        completed: 101,
        ...changes?.[request],
      }) as Operation,
  );
  const recording = {
    result: createCase({}),
    operations,
    postures: [],
    windows: [],
    loadEnds: 0,
    ...rest,
  };
  return selectRequests(recording, maxAttempts, maxOthers)
    .map((attempts) => attempts.map(({ request }) => request).join("+"))
    .join(" ");
}

testRule("examples come first, then affected requests in turns, then an even sample", select, [
  [{}, 6, "0 8 4 12 2 6"],
  [{ maxOthers: 2 }, 6, "0 8"],
  [
    { changes: { 3: { outcome: "fail" }, 5: { completed: 200_100 }, 7: { completed: 200_101 } } },
    3,
    "3 7 0",
  ],
  [{ changes: { 3: { outcome: "fail" }, 5: { retryOf: 3 } } }, 3, "3+5 0"],
  [{ changes: { 5: { retryOf: 3 } }, incidentRequests: { a: [5, 99] } }, 3, "3+5 0"],
  [{ incidentRequests: { a: [1, 2, 3], b: [9] } }, 3, "1 9 3"],
  [
    {
      result: createCase({ incidents: [incident("loss", { examples: [5, 6] })] }),
      relatedWrites: { missed: { 5: 1 }, replacedBy: { 6: 9 } },
    },
    1,
    "5 1 6 9",
  ],
  [
    { result: createCase({ checks: [check("x", { operations: [...Array(14).keys()] })] }) },
    1,
    "0 1 2 3 4 5 6 7 8 9 10 11",
  ],
]);
