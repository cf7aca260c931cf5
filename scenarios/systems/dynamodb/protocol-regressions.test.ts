import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import type { Lsn } from "../../../sim/parts/replication/replicated-log.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import type {
  Timestamp,
  TransactionId,
} from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { mayAcceptOlderTransaction } from "../../../sim/systems/dynamodb/replication-group/transactions/relaxations.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { runScenario } from "../../engine/run.ts";
import type { Scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../dynamodb.ts";

const topology = createMultiRegionTopology({ us: ["us-a", "us-b", "us-c"] });
const whole = { from: ms(1), until: seconds(2) };

/** Runs one second of requests, and lists the guarantees and invariants that did not hold. */
function findFailures(
  table: Partial<TableSpec>,
  options: Partial<FleetOptions>,
  load: Partial<Load>,
  overrides: Partial<Scenario> = {},
) {
  const workload = openLoop({
    arrivals: poisson({ perSecond: 60 }),
    keys: uniformKeys({ keys: 6 }),
    table: "orders",
    reads: "strong",
    ...load,
  });
  const system = fleet({
    tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1, ...table }],
    ...options,
  });
  const scenario: Scenario = {
    name: "regression",
    question: "Do the guarantees hold?",
    source: "fuzzing",
    claims: [],
    seeds: { first: 1, count: 1 },
    topology,
    tenants: [{ name: "app", zones: { "us-a": 1, "us-b": 1 }, workload, until: seconds(1) }],
    faults: [],
    duration: seconds(2),
    cases: [{ system, expect: [] }],
    ...overrides,
  };
  const { result } = runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: false,
    maxEvents: 30_000,
  }).recording;
  return result.cases[0]!.properties.filter(({ verdict }) => verdict !== "holds").map(
    ({ name, reason }) => `${name}: ${reason}`,
  );
}

const duplicates = {
  topology: { ...topology, transport: "datagrams" },
  faults: [duplication({ share: 0.5, ...whole })],
} as const;

test("a duplicated transaction without a token is executed once", (t) => {
  const load = {
    mix: { transactWrite: 1, get: 2 },
    transactions: { items: 2, token: false },
    retries: false,
  };
  t.deepEqual(findFailures({}, { transactions: true }, load, duplicates), []);
});

test("a duplicated response does not repeat items in a scan", (t) => {
  t.deepEqual(
    findFailures(
      { partitions: 3 },
      { routeCacheSize: 1 },
      { mix: { put: 2, scan: 1 } },
      duplicates,
    ),
    [],
  );
});

test("a restarted follower of an idle group learns the last commit again", (t) => {
  const faults = [restart({ machine: "storage-us-b-1", from: seconds(1.5) })];
  t.deepEqual(
    findFailures({}, { appendRetryInterval: seconds(3) }, { writes: 0.5 }, { faults }),
    [],
  );
});

test("a GSI and a stream stop logging their progress when writes stop", (t) => {
  const table = {
    stream: { view: "keys-only" },
    indexes: [{ name: "by-rank", key: "rank", partitions: 1 }],
  } as const;
  t.deepEqual(findFailures(table, { logConsumerCheckpointInterval: ms(0.1) }, { writes: 0.5 }), []);
});

const singlePartition = {
  mix: { transactWrite: 1 },
  keys: uniformKeys({ keys: 1 }),
  sort: drawnSorts({ of: 3 }),
  transactions: { items: 2, token: false },
};
const oneRound = { transactions: true, singlePartitionFastPath: true };

test("a single-partition transaction is replicated to other Regions", (t) => {
  const table = {
    sorted: true,
    regions: ["us", "eu"],
    stream: { view: "new-and-old-images" },
  } as const;
  const topology = createMultiRegionTopology({
    us: ["us-a", "us-b", "us-c"],
    eu: ["eu-a", "eu-b", "eu-c"],
  });
  const load = { ...singlePartition, mix: { transactWrite: 4, put: 1 }, table: "us:orders" };
  t.deepEqual(findFailures(table, oneRound, load, { topology }), []);
});

test("a skipped write of a single-partition transaction does not report another write's version", (t) => {
  const faults = [clockOffset({ machine: "coordinator-us-a-1", by: ms(-100), ...whole })];
  t.deepEqual(
    findFailures({ sorted: true }, { ...oneRound, thomasWriteRule: true }, singlePartition, {
      faults,
    }),
    [],
  );
});

test("a repeated prepare of a committed transaction does not pass as an older transaction", (t) => {
  const item = { value: 1, bytes: 1, lsn: 1 as Lsn, extras: { stamp: 9 as Timestamp } };
  const rules = { config: configure({ thomasWriteRule: true }), deleteStamp: 0 as Timestamp };
  const passes = (stamp: number) =>
    mayAcceptOlderTransaction(
      item,
      { id: "t" as TransactionId, stamp: stamp as Timestamp, action: { kind: "delete" } },
      rules,
    );
  t.deepEqual([passes(8), passes(9)], [true, false]);
});
