import test from "ava";
import hotPartition from "../../../../scenarios/catalog/generated/hot-partition.generated.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { recordTableRun } from "./table-run.test-helper.ts";

const sum = (values: readonly number[]): number => values.reduce((total, each) => total + each, 0);

/** The intervals are one second long, so the sum of a series is a number of units. */
function record(...options: Parameters<typeof recordTableRun>) {
  const { demand, operations } = recordTableRun(...options).cases[0]!;
  const attempts = operations.filter(({ phase, invoked }) => phase === "load" && invoked < 6e6);
  return { resources: demand!.resources, attempts };
}

const sumUnits = (attempts: readonly Operation[]): number =>
  sum(attempts.map(({ units = 0 }) => units));

test("demand counts each request once, and consumption includes its retries [slow]", (t) => {
  const { resources, attempts } = record(
    { capacity: { mode: "provisioned", read: 5, write: 30 } },
    { retries: true, valueBytes: 2_500 },
  );
  const { total, throttling, retries } = resources[0]!;
  const requests = attempts.filter(({ attempt }) => attempt === 0).length;
  t.true(retries > 50);
  t.is(retries, attempts.length - requests);
  t.is(sum(total.requested), 3 * requests);
  t.is(sum(total.consumed), sumUnits(attempts));
  t.deepEqual(total.limit, [30, 30, 30, 30, 30, 30]);
  t.like(throttling, [
    { cause: "resource", attempts: attempts.filter(({ error }) => error === "throttled").length },
  ]);
});

test("reads are counted in RCU, and a partition's limit is told from the table's", (t) => {
  const { resources, attempts } = record(
    { partitions: 2 },
    { writes: 0, reads: "strong", keys: uniformKeys({ keys: 1 }) },
    { partitionReadLimit: 10 },
  );
  t.like(resources, [{ direction: "read", partitions: 1, throttling: [{ cause: "partition" }] }]);
  const [hot] = resources[0]!.busiest;
  t.is(sum(hot!.requested), attempts.length);
  t.is(sum(hot!.consumed), sumUnits(attempts));
  t.is(hot!.limit?.[0], 10);
});

test("the limit follows UpdateTable [slow]", (t) => {
  const { resources } = record(
    { capacity: { mode: "provisioned", read: 5, write: 10 } },
    {},
    {
      changes: [{ table: "orders", at: seconds(1), read: 5, write: 80 }],
      capacityUpdateDelay: seconds(1),
    },
  );
  const limit = resources[0]!.total.limit!;
  t.deepEqual([limit[0], limit.at(-1)], [10, 80]);
});

test("a GSI's retried updates are not new demand, and its back pressure is named [slow]", (t) => {
  const capacity = { mode: "provisioned", read: 5, write: 10 } as const;
  const { resources, attempts } = record(
    { indexes: [{ name: "by-status", key: "status", capacity, projection: "keys-only" }] },
    {
      keys: uniformKeys({ keys: 1_000_000_000 }),
      attributes: [{ name: "status", values: uniformKeys({ keys: 100 }) }],
    },
    { gsiMinQueueSize: 20, gsiQueueDuration: seconds(1) },
  );
  const [table, index] = resources;
  t.like(table!.throttling, [{ cause: "back-pressure" }]);
  t.like(index, { kind: "gsi", throttling: [{ cause: "resource" }] });
  t.true(index!.retries > 20);
  // Each new item has one entry. A few were still on their way when the workload ended.
  const missing =
    attempts.filter(({ outcome }) => outcome === "ok").length - sum(index!.total.requested);
  t.true(missing >= 0 && missing <= 5, `${missing}`);
});

test("there is no limit without admission control [slow]", (t) => {
  const [resource] = record({}, {}, { admission: "none" }).resources;
  t.false("limit" in resource!.total || "limit" in resource!.busiest[0]!);
});

test("a split does not make one hot key look like two busy partitions [slow]", (t) => {
  const cases = hotPartition.cases.filter(({ name }) => name === "most traffic on one hot key");
  const options = { seed: 11, mode: "fast", record: true } as const;
  const { demand } = runScenario({ ...hotPartition, cases }, options).recording.cases[0]!;
  const [hot, other] = demand!.resources[0]!.busiest.map(({ requested }) => Math.max(...requested));
  // All other keys together request 150 WCU.
  t.true(hot! > 1_300 && other! > 50 && other! < 250, `${hot} and ${other} WCU`);
});
