/** The limits, streams and end-of-run accounting of a described table. */

import test from "ava";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { countInitialPartitions } from "../../sim/systems/dynamodb/partitions.ts";
import { withIndexTables } from "../../sim/systems/dynamodb/tables.ts";
import { buildTableScenario } from "../catalog/table-scenario.ts";
import { buildTableSpec } from "../systems/dynamodb/table-spec.ts";
import { perSecond, runTable, runTableScenario } from "./described-table.test-helper.ts";

const provisioned = (units: number) =>
  ({ mode: "provisioned", read: units, write: units }) as const;
const globalIndex = { name: "gsi", kind: "global", partitionKey: "a", projection: "all" } as const;
const keys = (count: number) => uniformKeys({ keys: count });

for (const kilobytes of [390, 40]) {
  test(`a table of 5 WCU throttles writes of ${kilobytes} KB`, (t) => {
    const load = { writes: 1, itemBytes: kilobytes * 1_024, keys: keys(5), rate: perSecond(1) };
    const { metrics } = runTable(t, { capacity: provisioned(5) }, { ...load, length: seconds(40) });
    // Each of the three routers can overdraw by its credit of 100 units and one request.
    t.true(metrics.acknowledged! * kilobytes <= 5 * 45 + 3 * (100 + kilobytes));
    t.true(metrics.requestsRejected! > 10);
  });
}

test("a table of 5 RCU throttles scans", (t) => {
  const load = { requests: { mix: { scan: 1 } }, itemBytes: 100_000, rate: perSecond(1) };
  const { metrics } = runTable(t, { capacity: provisioned(5) }, { ...load, length: seconds(10) });
  t.true(metrics.requestsRejected! > 0);
  t.true(metrics.scanPages! <= 6);
});

test("a table in service starts with burst capacity, but auto scaling gives an overload none", (t) => {
  const load = { writes: 1, rate: perSecond(100), keys: keys(5) };
  const served = (table: Parameters<typeof runTable>[1]) =>
    runTable(t, table, load).metrics.requestsServed!;
  const capacity = provisioned(5);
  const scaled = { ...capacity, scaling: { write: { least: 5, most: 10 } } };
  t.is(served({ capacity, start: "in-service" }), 1);
  t.true(served({ capacity: scaled }) < 0.5);
  t.true(served({ capacity: scaled, start: "new" }) < 0.5);
});

test("auto scaling raises the capacity of a GSI [slow]", (t) => {
  const served = (scaling: object) => {
    const capacity = { ...provisioned(1), ...scaling };
    const gsi = { ...globalIndex, capacity };
    const table = { capacity: provisioned(100), indexes: [gsi], start: "new" } as const;
    const load = {
      index: "gsi",
      requests: { mix: { query: 1 } },
      rate: perSecond(3),
      keys: keys(5),
    };
    return runTable(t, table, { ...load, length: seconds(600) }).metrics.requestsServed!;
  };
  t.true(served({ scaling: { read: { least: 1, most: 10 } } }) > served({}) + 0.1);
});

test("a GSI has the partitions that its warm throughput and size require", (t) => {
  const capacity = { mode: "on-demand" } as const;
  const gsi = { ...globalIndex, capacity };
  const indexes = [
    gsi,
    { ...gsi, capacity: { ...capacity, warmWrite: 16_000 } },
    { ...gsi, bytes: 90e9 },
  ];
  const spec = buildTableSpec({ name: "t", partitionKey: "pk", capacity, indexes });
  t.deepEqual(withIndexTables([spec]).map(countInitialPartitions), [4, 4, 16, 10]);
});

test("an item and its LSI entry share the item size limit", (t) => {
  const stores = (projection: "all" | "keys-only", kilobytes: number) => {
    const indexes = [{ name: "lsi", kind: "local", sortKey: "date", projection } as const];
    const load = { writes: 1, itemBytes: kilobytes * 1_024, keys: keys(1), rate: perSecond(2) };
    const { metrics } = runTable(t, { sortKey: "sk", indexes }, { ...load, length: seconds(2) });
    return metrics.itemsTooLarge === undefined && metrics.acknowledged! > 0;
  };
  t.deepEqual(
    [stores("all", 210), stores("all", 190), stores("keys-only", 210)],
    [false, true, true],
  );
});

test("preloaded items expire in partitions that receive no request", (t) => {
  const until = { name: "until", values: { kind: "instants", from: 1, below: 2 } } as const;
  const rate = [
    { from: 1, to: 1, length: seconds(1) },
    { from: 0, to: 0 },
  ];
  const load = { attributes: [until], rate, writes: 0, length: seconds(120) };
  const { metrics } = runTable(t, { expiry: "until" }, load, {
    changes: { maxTtlDeletionDelay: "30s" },
  });
  t.is(metrics.expiredItems, 50);
});

const stream = "new-and-old-images";

test("a run waits for a slow function, so the stream lag covers every record", (t) => {
  const load = { writes: 1, keys: keys(1), rate: perSecond(100) };
  const changes = { consumerProcessingTime: "200ms" };
  const { metrics } = runTable(t, { stream, reader: { batch: 1 } }, load, { changes });
  t.is(metrics.streamBacklogAtEnd, undefined);
  t.is(metrics.streamRecordsApplied, metrics.acknowledged);
  t.true(metrics.streamLagP99! > 15_000);
});

test("records behind a failing one are waiting, or discarded without retries", (t) => {
  const load = { writes: 1, keys: keys(5) };
  const stuck = runTable(t, { stream, reader: { poison: "key-1" } }, load).metrics;
  const dropped = runTable(t, { stream, reader: { poison: "key-1", retries: 0 } }, load).metrics;
  t.true(stuck.streamBacklogAtEnd! > 0 && dropped.streamRecordsDiscarded! > 0);
  t.true(stuck.streamBacklogAgeAtEnd! > 7_000);
  t.deepEqual([stuck.streamRecordsDiscarded, dropped.streamBacklogAtEnd], [undefined, undefined]);
  t.is(
    stuck.streamRecordsApplied! + stuck.streamBacklogAtEnd!,
    dropped.streamRecordsApplied! + dropped.streamRecordsDiscarded!,
  );
});

test("a batching window gathers more than one response", (t) => {
  const load = { writes: 1, keys: keys(1), itemBytes: 20_480, length: seconds(10) };
  const { metrics } = runTable(t, { stream, reader: { batch: 1_000, window: seconds(5) } }, load);
  t.is(metrics.streamBacklogAtEnd, undefined);
  t.is(metrics.streamRecordsAppliedTwice, 0);
  t.true(metrics.streamLagP99! < 7_000, `${metrics.streamLagP99}`);
});

for (const changes of [{ "client.sdk": "botocore-1.43" }, { "client.adaptiveRetryMode": "on" }]) {
  test(`retries go on after the workload ends, with ${Object.values(changes)} [check]`, (t) => {
    const burst = { from: 40, to: 40, length: seconds(2) };
    const outcome = (length: number) => {
      const rate = [burst, { from: 0, to: 0 }];
      const load = { writes: 1, keys: keys(1), rate, length: seconds(length) };
      const capacity = { ...provisioned(3), read: 100 };
      return runTable(t, { capacity }, load, { changes }).metrics;
    };
    const [short, padded] = [outcome(2.001), outcome(90)];
    t.is(short.requestsWithUnknownOutcome, undefined);
    t.true(short.writeLatencyMax! > 5_000);
    t.true(Math.abs(short.requestsServed! - padded.requestsServed!) < 0.05);
  });
}

test("a scan that is under way when the workload ends reads all of its pages", (t) => {
  const load = { requests: { mix: { scan: 1 } }, itemBytes: 102_400, keys: keys(40) };
  const { metrics } = runTable(t, {}, { ...load, rate: perSecond(4_000), length: seconds(0.001) });
  t.is(metrics.itemsPerScan, 40);
  t.is(metrics.requestsServed, 1);
});

test("every acknowledged write is read back, however many items the workload writes [slow]", (t) => {
  const load = { writes: 1, keys: keys(1e6), items: 400, length: seconds(2) };
  const { metrics } = runTable(t, {}, { ...load, rate: perSecond(300) });
  t.true(metrics.acknowledged! > 500);
  t.is(metrics.writesReadBack, metrics.acknowledged);
});

test("the final reads wait for throttled replication between Regions [slow]", (t) => {
  const scenario = buildTableScenario(
    {
      capacity: { mode: "on-demand", maxWrite: 10 },
      regions: ["us-east-1", "us-east-2", "us-west-2"],
      everywhere: true,
    },
    { load: { rate: "20/s", writes: "1", keys: "1000", length: "30s" } },
  );
  const { metrics, result } = runTableScenario(t, scenario);
  t.true(result.virtualTime > seconds(45));
  t.like(metrics, { lost: 0, writesReadBack: metrics.acknowledged });
  t.like(
    result.properties.find(({ name }) => name === "regions-converge"),
    { verdict: "holds" },
  );
});
