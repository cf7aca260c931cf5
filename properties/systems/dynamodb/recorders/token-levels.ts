/** Samples the token bucket levels of tables and partitions at regular intervals. */

import { listenPerInstance, subscribe } from "../../../../sim/kernel/subscription.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { countBefore } from "../../../../sim/parts/collections/count-before.ts";
import { getItemCollectionKey, parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import { globalAdmissionControl } from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { listTokens } from "../../../../sim/systems/dynamodb/admission/table-account.ts";
import type { TableTokens } from "../../../../sim/systems/dynamodb/admission/table-tokens.ts";
import { available } from "../../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { findTokenServer } from "../../../../sim/systems/dynamodb/admission/token-server.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { Step, World } from "../../../contracts/property.ts";
import type { VisualRecorder } from "../../../contracts/system-checks.ts";
import type { BucketLevels } from "../../../results/recorded-timelines.ts";
import { getCapacityDirection, getRequestDemand } from "../rules/request-price.ts";
import { BucketHistory, type BucketSample, bucketSteps, directions } from "./bucket-history.ts";

/** The number of samples taken during the workload. */
const sampleCount = 600;
/** In µs. */
const minSampleInterval = 1_000;
/** The number of rows that fit in a chart. */
const maxPartitions = 4;
const maxTables = 2;

const requestSteps = subscribe(storageNode, { receives: ["forward"] });

/** A value for the reads and one for the writes of each table or partition, by name. */
type ByDirection<Value> = Map<string, Readonly<Record<Direction, Value>>>;

/** The number of requests for each partition key. */
type RequestCounts = ByDirection<Map<string, number>>;

/** The buckets of one table or partition at a time. A partition has one on each replica. */
type TimedSample = readonly [time: number, buckets: readonly BucketSample[]];

/** The reads or the writes of a table or partition, drawn as one row of the chart. */
interface Row {
  readonly name: string;
  readonly direction: Direction;
  readonly requests: ReadonlyMap<string, number>;
}

interface TokenRecorder extends VisualRecorder {
  /** Recorders that observe each step after this one may take their own samples. */
  readonly history: BucketHistory;
  readonly findBusiestKey: (partition: string, direction: Direction) => BucketLevels["busiest"];
}

export function watchTokens(loadEnds: SimTime): TokenRecorder {
  const history = new BucketHistory();
  const sampleInterval = Math.max(Math.ceil(loadEnds / sampleCount), minSampleInterval);
  const tableSamples: ByDirection<TimedSample[]> = new Map();
  // A table's only partition has the same name as the table.
  const tableRequests: RequestCounts = new Map();
  const partitionRequests: RequestCounts = new Map();
  /** The time of each sample, and its number in `history`. */
  const sampleTimes: number[] = [];
  const sampleNumbers: number[] = [];
  let nextSampleTime = 0;
  const recordRequest = (step: Step, { now }: World): void => {
    const { event } = step.by(storageNode)!;
    if (now > loadEnds || event?.kind !== "message" || event.message.kind !== "forward") return;
    const { request, partition = "" } = event.message;
    const demand = getRequestDemand(request);
    const key = getItemCollectionKey(request.key);
    const direction = getCapacityDirection(demand);
    countRequest(tableRequests, demand.table, direction, key);
    countRequest(partitionRequests, partition, direction, key);
  };
  const sampleIfDue = (_step: Step, world: World): void => {
    const { now } = world;
    if (now < nextSampleTime || now > loadEnds) return;
    nextSampleTime = (Math.floor(now / sampleInterval) + 1) * sampleInterval;
    sampleTables(tableSamples, world);
    sampleNumbers.push(history.sample(world));
    sampleTimes.push(now);
  };
  const sampler = [{ onStep: sampleIfDue }];
  const nodeListeners = [
    { subscription: bucketSteps, onStep: history.observer.onStep },
    { subscription: requestSteps, onStep: recordRequest },
    ...sampler,
  ];
  const readPartition = ({ name, direction }: Row): readonly TimedSample[] =>
    sampleNumbers.map((number, index) => [
      sampleTimes[index]!,
      history.read(name, direction, number),
    ]);
  return {
    history,
    observer: {
      onStep: listenPerInstance((first) => (first.by(storageNode) ? nodeListeners : sampler)),
    },
    findBusiestKey: (partition, direction) =>
      findBusiestKey(partitionRequests.get(partition)?.[direction] ?? new Map()).busiest,
    drawn() {
      const emptiestFirst = listUsedRows(partitionRequests.keys(), partitionRequests)
        .flatMap((row) => measureMinFill(row, history, sampleNumbers) ?? [])
        .sort((one, other) => one.fill - other.fill || (one.row.name < other.row.name ? -1 : 1));
      const buckets = [
        ...listUsedRows(tableSamples.keys(), tableRequests)
          .slice(0, maxTables)
          .map((row) => toLevels(row, "table", tableSamples.get(row.name)![row.direction])),
        ...emptiestFirst
          .slice(0, maxPartitions)
          .map(({ row }) => toLevels(row, "partition", readPartition(row))),
      ];
      if (buckets.length === 0) return {};
      return { tokens: { buckets, hidden: Math.max(0, emptiestFirst.length - maxPartitions) } };
    },
  };
}

/**
 * Samples each table's buckets on the admission control server that is responsible for the table.
 * Tokens held by routers count toward the table until they are spent.
 */
function sampleTables(samples: ByDirection<TimedSample[]>, world: World): void {
  const servers = world.instancesOf(globalAdmissionControl);
  for (const { address, state, clock } of servers) {
    for (const [name, account] of state.tables) {
      const peers = servers
        .filter((server) => server.state.setup.tables.has(name))
        .map((peer) => peer.address);
      if (findTokenServer(name, peers) !== address) continue;
      if (!samples.has(name)) samples.set(name, { write: [], read: [] });
      for (const direction of directions) {
        const buckets = listTokens(account, direction).map(({ tokens }) => {
          const level = available(tokens.bucket, clock) + sumRouterTokens(tokens);
          return { level, perSecond: tokens.rate, full: tokens.capacity };
        });
        // Of several Regions, the one with the fewest tokens throttles first.
        const bucket = buckets.sort((one, other) => one.level - other.level)[0]!;
        samples.get(name)![direction].push([world.now, [bucket]]);
      }
    }
  }
}

function sumRouterTokens({ holders }: TableTokens): number {
  let sum = 0;
  for (const { held } of holders.values()) sum += held;
  return sum;
}

function countRequest(
  requests: RequestCounts,
  name: string,
  direction: Direction,
  key: string,
): void {
  let byDirection = requests.get(name);
  if (byDirection === undefined) {
    byDirection = { write: new Map(), read: new Map() };
    requests.set(name, byDirection);
  }
  const counts = byDirection[direction];
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/** Lists the rows whose buckets received a request. */
const listUsedRows = (names: Iterable<string>, requests: RequestCounts): Row[] =>
  [...names].flatMap((name) =>
    directions.flatMap((direction) => {
      const counts = requests.get(name)?.[direction];
      return counts?.size ? [{ name, direction, requests: counts }] : [];
    }),
  );

/**
 * Returns the partition's lowest level as a fraction of its capacity, or undefined if none of these
 * samples includes the partition.
 */
function measureMinFill(row: Row, history: BucketHistory, sampleNumbers: readonly number[]) {
  const buckets = history.listChanges(row.name, row.direction).flatMap((change) => {
    const number = sampleNumbers[countBefore(sampleNumbers, change)];
    return number === undefined ? [] : history.read(row.name, row.direction, number);
  });
  if (buckets.length === 0) return undefined;
  return { row, fill: Math.min(1, findLowestLevel(buckets) / findCapacity(buckets)) };
}

const findLowestLevel = (buckets: readonly BucketSample[]): number =>
  Math.max(0, Math.min(...buckets.map(({ level }) => level)));

const findCapacity = (buckets: readonly BucketSample[]): number =>
  Math.max(...buckets.map(({ full }) => full));

/** The replicas of a partition share one row, which shows the lowest of their levels. */
function toLevels(
  { name, direction, requests }: Row,
  resourceKind: BucketLevels["of"],
  samples: readonly TimedSample[],
): BucketLevels {
  const all = samples.flatMap(([, buckets]) => buckets);
  return {
    name,
    of: resourceKind,
    side: direction,
    perSecond: all.at(-1)!.perSecond,
    full: findCapacity(all),
    levels: samples
      .filter(([, buckets]) => buckets.length > 0)
      .map(([time, buckets]) => [time, findLowestLevel(buckets)]),
    ...findBusiestKey(requests),
  };
}

function findBusiestKey(counts: ReadonlyMap<string, number>): Pick<BucketLevels, "busiest"> {
  let [totalRequests, max, busiest] = [0, 0, ""];
  for (const [key, requests] of counts) {
    totalRequests += requests;
    if (requests > max) [max, busiest] = [requests, key];
  }
  // Scans have no partition key.
  if (busiest === "") return {};
  return { busiest: { key: parseItemKey(busiest).partition, share: max / totalRequests } };
}
