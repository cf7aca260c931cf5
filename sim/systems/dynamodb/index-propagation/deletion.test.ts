import test from "ava";
import { indexesConverge } from "../../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { seconds } from "../../../kernel/time.ts";
import { resolveIndexRequest } from "../request-path/index-requests.ts";
import { runTrial } from "../small-fleet.test-helper.ts";
import type { IndexSpec } from "../tables.ts";

const staying: IndexSpec = { name: "by-customer", key: "customer" };
const leaving: IndexSpec = {
  name: "by-total",
  key: "total",
  until: seconds(1),
  capacity: { mode: "provisioned", read: 5, write: 5 },
};

test("a GSI deleted under load stops blocking writes, and the other indexes stay correct [slow]", (t) => {
  const load = {
    mix: { put: 1 },
    keys: uniformKeys({ keys: 1_000 }),
    attributes: [
      { name: "customer", values: uniformKeys({ keys: 9 }) },
      { name: "total", values: { kind: "numbers", below: 50 } },
    ],
  } as const;
  const trial = {
    system: { transactions: false, burstSeconds: 0, gsiMinQueueSize: 20 },
    perSecond: 200,
    load,
  };
  const kept = runTrial({
    ...trial,
    table: { indexes: [staying, { ...leaving, until: seconds(60) }] },
  });
  const gone = runTrial({
    ...trial,
    table: { indexes: [staying, leaving] },
    judged: [indexesConverge],
    reaches: ["index-queue-dropped", "throttled-by-index"],
  });
  t.deepEqual(gone.broken, []);
  const served = (of: typeof gone) => of.measures.acknowledged?.value ?? 0;
  t.true(served(gone) > 1.5 * served(kept), `${served(gone)} against ${served(kept)}`);
});

test("routers accept queries on an index until it is deleted and reject them afterward", (t) => {
  const tables = new Map([
    ["orders", { name: "orders", capacity: { mode: "on-demand" }, indexes: [leaving] } as const],
  ]);
  const query = {
    kind: "query",
    table: "orders",
    index: "by-total",
    consistency: "eventual",
  } as never;
  const at = (time: number) =>
    resolveIndexRequest({ tables } as never, query, seconds(time) as never)?.table;
  t.is(at(0.5), "orders/by-total");
  t.is(at(1.5), undefined);
});
