import test from "ava";
import { fromEntries } from "../../../sim/parts/collections/ordered-map.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { latePrepares } from "./exemptions.ts";

function createReplica(table: string, item: object) {
  const items = fromEntries([["key", item]]);
  return { state: { setup: { table }, items } };
}

/** A final read has found a late prepare of "late", and a coordinator still runs `runningId`. */
function describeRun(runningId: string): RunConditions {
  const replicas = [
    createReplica("orders", { extras: { transaction: { id: "late", stamp: 7 } } }),
    createReplica("ledger", { value: JSON.stringify({ stage: "completed", stamp: 7 }) }),
  ];
  const coordinators = [{ state: { running: new Map([[runningId, {}]]) } }];
  const marks = new Map([
    ["transaction-stalled", 30],
    ["transaction-recovered", 30],
  ]);
  const world = { instancesOf: (role: unknown) => (role === replica ? replicas : coordinators) };
  return { world, marks, lastMarked: marks, loadEnds: 10, settle: 10 } as unknown as RunConditions;
}

test("only the recovery of its own transaction excuses a late prepare that a final read found", (t) => {
  t.regex(latePrepares(describeRun("late"))!, /arrives after its transaction has ended/);
  t.is(latePrepares(describeRun("another")), undefined);
});
