import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import type { Call } from "../../../../sim/client/call.ts";
import type { ScriptedRequest } from "../../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../../sim/client/workload/scripted-workload.ts";
import type { Workload } from "../../../../sim/client/workload/workload.ts";
import { reordering } from "../../../../sim/faults/reordering.ts";
import { slowLink } from "../../../../sim/faults/slow-link.ts";
import { lognormal } from "../../../../sim/kernel/random/distribution.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { drawNetwork } from "../../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator, FuzzRun } from "../../../engine/fuzz/fuzz-scenario.ts";
import { fleet } from "../../dynamodb.ts";
import { combineFeatures, createEarlySplits, drawTransactions } from "./features.ts";
import { drawCoordinatorSkew, mildFaults } from "./planned-faults.ts";
import { drawRequests } from "./requests.ts";
import { drawClientSettings, drawFleetSettings } from "./settings.ts";

const duration = ms(1_200);

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 }));

const partitions = 3;

const table: TableSpec = { name: "orders", capacity: { mode: "on-demand" }, partitions };

/**
 * Generates a random fuzz scenario for transactions. A few messages are delayed for so long that a
 * whole transaction fits between two steps of another one.
 */
export const drawTransactionRun = (random: RandomStream): FuzzRun => ({
  system: fleet({
    ...drawFleetSettings(random),
    ...drawTransactions(random).options,
    tables: [table],
  }),
  topology: {
    zones,
    ...drawNetwork(random),
  },
  workload: oneIn(random, 3)
    ? drawRequests(random, {
        count: 200,
        duration,
        table,
        partitionKeys: 8,
        sortKeys: 1,
        transactions: true,
      })
    : drawRaces(random),
  client: drawClientSettings(random),
  faults: [reordering({ share: 0.05, delay: ms(100), from: ms(1), until: duration })],
  randomFaults: { intensity: 0.3 },
  duration,
});

/**
 * Runs single-partition transactions, which commit in one round and log several records each. A
 * lagging follower receives one record per round trip, so it often has only part of a transaction
 * when the leader fails.
 */
const drawOneRoundRun: FuzzGenerator = (random) => ({
  ...drawTransactionRun(random),
  system: fleet({
    ...drawFleetSettings(random),
    ...drawTransactions(random).options,
    singlePartitionFastPath: true,
    maxAppendBatchSize: 1,
    recordsPerCheckpoint: 10_000,
    appendRetryInterval: ms(20),
    // Even a brief outage causes an election.
    leaderHeartbeatInterval: ms(15),
    failureDetectionTimeout: ms(40),
    failureDetectionJitter: ms(10),
    preVote: false,
    writeQuorum: 2,
    tables: [{ ...table, partitions: 1, sorted: true }],
  }),
  topology: {
    zones,
    ...drawNetwork(random),
    acrossZones: lognormal({ median: ms(5), p99: ms(10) }),
  },
  workload: drawCollectionWrites(random),
  client: { ...drawClientSettings(random), attempts: 1 },
  // A follower may have to receive the whole log, at about 100 records per second.
  settle: seconds(7),
  randomFaults: { intensity: 2 },
});

/** Transactions race while their partitions split and their coordinators' clocks disagree. */
const drawSplittingRun: FuzzGenerator = (random) => {
  const run = drawTransactionRun(random);
  const features = combineFeatures(table, [
    drawTransactions(random),
    createEarlySplits(partitions),
  ]);
  const coordinators = zones.map(({ name }) => `coordinator-${name}-1`);
  // Items stay prepared for longer, so a split is likely to move some of them.
  const slowCoordinators = slowLink({
    delay: ms(6),
    jitter: ms(4),
    between: [coordinators, zones.map(({ name }) => `storage-${name}-1`)],
    from: ms(1),
    until: duration,
  });
  return {
    ...run,
    system: fleet({ ...drawFleetSettings(random), ...features.options, tables: [features.table] }),
    workload: drawRaces(random),
    faults: [slowCoordinators, ...drawCoordinatorSkew(random, coordinators, duration)],
    randomFaults: mildFaults,
  };
};

/** Picks a kind of run. The one-round run needs datagrams, whose losses make followers lag. */
export const drawAnyTransactionRun: FuzzGenerator = (random, transport) =>
  transport === "datagrams" && !oneIn(random, 4)
    ? drawOneRoundRun(random)
    : pick(random, [drawTransactionRun, drawSplittingRun, drawSplittingRun])(random);

/** Builds a workload of transactions that each write several items of one partition key. */
const drawCollectionWrites = (random: RandomStream): Workload =>
  scriptedWorkload(
    Array.from({ length: 45 }, (_, index) => {
      const key = `key-${random.below(4)}`;
      const actions = Array.from(
        { length: drawInteger(random, 3, 7) },
        (_, sort) =>
          ({ kind: "put", table: table.name, key, sort, condition: undefined, bytes: 20 }) as const,
      );
      const call: Call = { kind: "transact-write", key: "", actions, token: false, bytes: 50 };
      return { at: ms(25 * index), client: random.below(3), call };
    }),
  );

/**
 * Builds a workload in which each write transaction races one other transaction. Under more
 * contention most transactions are canceled, which hides anomalies.
 */
function drawRaces(random: RandomStream): Workload {
  const requests: ScriptedRequest[] = [];
  for (let race = 0; race < 20; race += 1) {
    const items = Array.from({ length: drawInteger(random, 2, 3) }, (_, index) => ({
      table: table.name,
      key: `key-${race % 10}-${index}`,
    }));
    const read: Call = { kind: "transact-get", key: "", items, bytes: 50 };
    const write: Call = {
      kind: "transact-write",
      key: "",
      actions: items.map((item) => ({ kind: "put", ...item, condition: undefined, bytes: 20 })),
      token: oneIn(random, 2),
      bytes: 50,
    };
    const remove: Call = {
      ...write,
      actions: items.map((item) => ({ kind: "delete", ...item, condition: undefined, bytes: 10 })),
    };
    const at = ms(100 + 50 * race);
    const isDelete = oneIn(random, 3);
    const first = {
      at,
      client: random.below(3),
      call: pick(random, [read, read, read, write, write]),
    };
    const second = {
      at: at + random.below(ms(20)),
      client: random.below(3),
      call: isDelete ? remove : write,
    };
    requests.push(first, second);
    // Another client creates the items again soon after they are deleted.
    if (isDelete)
      requests.push({
        at: at + ms(drawInteger(random, 100, 180)),
        client: (second.client + drawInteger(random, 1, 2)) % 3,
        call: write,
      });
  }
  return scriptedWorkload(requests.sort((left, right) => left.at - right.at));
}
