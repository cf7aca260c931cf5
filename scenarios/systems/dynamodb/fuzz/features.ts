/**
 * The optional features of a table. Each fuzz run combines a random subset of them. Each `draw`
 * function chooses one feature's settings at random.
 */

import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { createStreams, type RandomStream } from "../../../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../../../sim/kernel/time.ts";
import { routeNames } from "../../../../sim/parts/items/stream-vocabulary.ts";
import {
  type ConsumerSpec,
  isAsynchronous,
} from "../../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import type { IndexSpec, TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { FleetOptions } from "../../dynamodb.ts";

export interface TableFeature {
  readonly table?: Partial<TableSpec>;
  readonly options: Partial<FleetOptions>;
}

export function drawGlobalIndex(random: RandomStream, duration: Duration): TableFeature {
  const index: IndexSpec = {
    name: "by-color",
    key: "color",
    capacity: { mode: "on-demand" },
    partitions: drawInteger(random, 1, 2),
    projection: pick(random, ["all", "all", "keys-only", { bytes: 50 }] as const),
    ...(oneIn(random, 2) && { sort: "rank" }),
    ...(oneIn(random, 3) && { from: drawInteger(random, 1, duration * 0.75) as Duration }),
    ...(oneIn(random, 8) && { until: (duration * 0.8) as Duration }),
  };
  return {
    table: { indexes: [index] },
    options: {
      gsiPropagationMode: oneIn(random, 5) ? "synchronous" : "asynchronous",
      gsiDelay: ms(pick(random, [1, 15, 70, 70])),
      gsiDelayP99: ms(80),
      gsiMaxDelay: ms(90),
      gsiMaxInFlightWrites: pick(random, [1, 1, 4, 64]),
      gsiAttemptTimeout: ms(160),
      gsiInitialBackoff: ms(10),
      gsiMaxBackoff: ms(50),
      gsiMinQueueSize: pick(random, [2, 2, 12]),
      gsiQueueDuration: ms(0.1),
      gsiTombstonePurgeInterval: duration,
      backfillConcurrency: pick(random, [1, 8]),
    },
  };
}

export const drawLocalIndex = (random: RandomStream): TableFeature => ({
  table: {
    sorted: true,
    indexes: [
      {
        name: "by-rank",
        kind: "local",
        sort: "rank",
        projection: oneIn(random, 4) ? "keys-only" : "all",
      },
    ],
  },
  options: { maxItemCollectionBytes: pick(random, [1_500, 6_000, 1_000_000]) },
});

export const drawStream = (random: RandomStream): TableFeature => ({
  table: { stream: { view: "new-and-old-images" } },
  options: {
    streamDelay: ms(pick(random, [10, 80])),
    streamDelayP99: ms(120),
    streamRetryInterval: ms(pick(random, [10, 50])),
    streamPublishBatchSize: pick(random, [3, 500]),
    streamShardLifetime: ms(pick(random, [600, 60_000])),
    shardIteratorTtl: ms(pick(random, [300, 60_000])),
    maxShardCallsPerSecond: 100,
    getRecordsLimit: pick(random, [10, 1_000]),
    streamPollInterval: ms(50),
    shardSyncInterval: ms(150),
    consumerProcessingTime: ms(5),
    replicationBatchSize: pick(random, [10, 1_000]),
    replicationAttemptTimeout: ms(200),
    replicationInitialBackoff: ms(20),
    replicationMaxBackoff: ms(100),
  },
});

export function drawConsumedStream(random: RandomStream): TableFeature {
  const view = oneIn(random, 4)
    ? pick(random, ["keys-only", "new-image", "old-image"] as const)
    : "new-and-old-images";
  const consumers = ["a", "b", "c"].slice(0, pick(random, [1, 1, 1, 2, 3])).map(
    (zone): ConsumerSpec => ({
      name: `consumer-${zone}`,
      table: "orders",
      zone,
      kind: view === "new-and-old-images" && !oneIn(random, 3) ? "aggregate" : "archive",
      batch: pick(random, [5, 100]),
      parallel: pick(random, [1, 3]),
      ...(oneIn(random, 4) && { window: ms(60) }),
    }),
  );
  const { options } = drawStream(random);
  // A further draw from `random` would change the rest of each seed's run, which shrunk files rely on.
  const routes = createStreams(0)(JSON.stringify([view, consumers, options]));
  const routed = consumers.map((each) =>
    oneIn(routes, 3) ? addRoute(each, pick(routes, routeNames)) : each,
  );
  return { table: { stream: { view } }, options: { ...options, consumers: routed } };
}

/** An asynchronous route has one call for each record, and rejects the options of a batch. */
function addRoute(consumer: ConsumerSpec, via: (typeof routeNames)[number]): ConsumerSpec {
  const { batch: _batch, parallel: _parallel, window: _window, ...withoutBatches } = consumer;
  return { ...(isAsynchronous({ via }) ? withoutBatches : consumer), via };
}

export const drawTimeToLive = (random: RandomStream): TableFeature => ({
  table: { expiry: { attribute: "expires" } },
  options: {
    maxTtlDeletionDelay: ms(pick(random, [1, 200])),
    ttlScanInterval: ms(pick(random, [5, 50])),
    ttlScanBatchSize: pick(random, [4, 1_000]),
  },
});

export const drawTransactions = (random: RandomStream): TableFeature => ({
  options: {
    transactions: { ledgerPartitions: 1 },
    coordinatorRetryInterval: ms(40),
    coordinatorAttemptTimeout: ms(160),
    stalledTransactionTimeout: ms(pick(random, [30, 300])),
    ledgerScanInterval: ms(pick(random, [150, 400])),
    maxReadTransactionRounds: pick(random, [2, 3]),
    oneRoundReadTransactions: oneIn(random, 2),
    readsBypassPrepared: !oneIn(random, 4),
    orderWritesBeforePrepared: oneIn(random, 4),
    orderWritesAfterPrepared: oneIn(random, 4),
    queueWritesBehindPrepared: oneIn(random, 2),
    singlePartitionFastPath: oneIn(random, 2),
    thomasWriteRule: oneIn(random, 4),
    concurrentPrepares: oneIn(random, 3),
  },
});

/** Partitions split either because of their items or because of data that the table starts with. */
export function drawSplits(random: RandomStream, items: number): TableFeature {
  const splitSizeThreshold = Math.min(items, 30) * pick(random, [100, 300]);
  return {
    table: { bytes: splitSizeThreshold * pick(random, [0, 0, 2]) },
    options: {
      splitSizeThreshold,
      splitCheckInterval: ms(100),
      minSplitDuration: ms(100),
      maxSplitDuration: seconds(0.8),
      postSplitElectionDelay: ms(pick(random, [1, 20])),
    },
  };
}

/** Every partition starts above the split size, so each one splits once, early in the run. */
export const createEarlySplits = (partitions: number): TableFeature => ({
  table: { bytes: partitions * 6_500 },
  options: {
    splitSizeThreshold: 6_000,
    splitCheckInterval: ms(100),
    minSplitDuration: ms(100),
    maxSplitDuration: ms(400),
    postSplitElectionDelay: ms(1),
  },
});

/** Nodes report overload at almost any traffic, so the control plane moves replicas. */
export const drawRebalancing = (random: RandomStream): TableFeature => ({
  options: {
    nodeWriteCapacity: pick(random, [20, 60]),
    consumptionWindow: 1,
    rebalanceDelay: seconds(1),
    splitCheckInterval: ms(100),
  },
});

export function combineFeatures(
  base: TableSpec,
  features: readonly TableFeature[],
): { readonly table: TableSpec; readonly options: Partial<FleetOptions> } {
  const indexes = features.flatMap(({ table }) => table?.indexes ?? []);
  return {
    table: Object.assign(
      {},
      base,
      ...features.map(({ table }) => table),
      indexes.length > 0 && { indexes },
    ),
    options: Object.assign({}, ...features.map(({ options }) => options)),
  };
}
