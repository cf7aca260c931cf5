import test from "ava";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { numberAttempts, put, timedOut, version } from "./attempts.test-helper.ts";
import { createRollbackLedger, hasSkipped } from "./rollback-ledger.ts";
import { testRule } from "./rule-table.test-helper.ts";

const starts = [
  { term: 1, first: 1 },
  { term: 3, first: 5 },
];

testRule("a log has skipped an entry if a later term took its position", hasSkipped, [
  [[], 1, 1, false],
  [starts, 1, 4, false],
  [starts, 1, 5, true],
  [starts, 2, 4, true],
  [starts, 3, 4, false],
  [starts, 4, 9, false],
]);

testRule(
  "a request is lost if all of its acknowledged entries are gone",
  (rolledBack: string[], discarded: string[]) => {
    const ledger = createRollbackLedger<string>();
    ledger.receive({ kind: "put", request: 1 as RequestId, transaction: 8 as RequestId });
    ledger.receive({ kind: "commit", request: 3 as RequestId, transaction: 9 as RequestId });
    for (const [entry, request] of Object.entries({ single: 1, first: 2, repeated: 2, commit: 3 }))
      ledger.acknowledge(entry, request as RequestId);
    for (const entry of rolledBack) ledger.rollBack(entry);
    return ledger.listRequests((entry) => discarded.includes(entry));
  },
  [
    [["unacknowledged"], [], []],
    [["single"], [], [1]],
    [["first"], [], []],
    [["first"], ["repeated"], [2]],
    [[], ["commit"], [9]],
  ],
);
test("only a rolled-back write that a client saw succeed counts as acknowledged", (t) => {
  const ledger = createRollbackLedger<string>();
  for (const entry of ["a", "b", "c"]) ledger.rollBack(entry);
  const operations = numberAttempts([put(0, 1, version(1)), put(2, 3, timedOut)]);
  t.deepEqual(
    ledger.count({
      operations,
      scopes: { rolledBack: new Set(operations.map(({ request }) => request)) },
    }),
    { entries: 3, acknowledged: 1 },
  );
});
