/** Records the demand on each table, GSI and partition, and their limits, over time. */

import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { isIndexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import type { VisualRecorder } from "../../../contracts/system-checks.ts";
import type {
  DemandSeries,
  PartitionLoad,
  ResourceDemand,
  ThrottlingCause,
} from "../../../results/capacity-demand.ts";
import type { BucketHistory } from "../recorders/bucket-history.ts";
import { AttemptTracker, type TrackedAttempt } from "./attempt-tracker.ts";
import { DemandCounter, toSeries } from "./demand-counter.ts";
import { LimitSamples } from "./limit-samples.ts";

const minIntervals = 6;
const maxIntervals = 120;
/** Interval lengths in seconds. Shorter ones would mostly show random variation. */
const intervalChoices = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600];

/** The reads or the writes of one table or GSI. */
interface Resource {
  readonly name: string;
  readonly direction: Direction;
  readonly total: DemandCounter;
  readonly partitions: Map<string, DemandCounter>;
  /** The interval of each partition's first request. */
  readonly firstIntervals: Map<string, number>;
  readonly throttling: Map<ThrottlingCause, { from: number; attempts: number }>;
  firstRequestAt: number;
  retries: number;
}

type HotKeyFinder = (partition: string, direction: Direction) => ResourceDemand["hotKey"];

export function watchDemand(
  loadEnds: SimTime,
  history: BucketHistory,
  findHotKey: HotKeyFinder,
): VisualRecorder {
  const intervalCount = countIntervals(loadEnds / 1e6);
  const interval = loadEnds / intervalCount;
  const resources = { write: new Map<string, Resource>(), read: new Map<string, Resource>() };
  const limits = new LimitSamples(history);
  const tracker = new AttemptTracker(loadEnds, (attempt) => {
    // The commit of a transaction and a TTL delete are free.
    if (attempt.estimate === 0 && attempt.units === 0) return;
    const { table, direction, arrived } = attempt;
    if (!resources[direction].has(table))
      resources[direction].set(table, createResource(attempt, intervalCount));
    const index = Math.floor(arrived / interval);
    addAttempt(resources[direction].get(table)!, attempt, index, intervalCount);
  });
  // Limits are sampled in the middle of each interval.
  let nextSampleTime = interval / 2;
  return {
    observer: {
      watches: [requestRouter],
      onNote: (_from, fact, now) => tracker.onNote(fact, now),
      onStep(step, world) {
        const roleStep = step.by(requestRouter);
        if (roleStep === undefined) return;
        const { now } = world;
        tracker.onRouterStep(roleStep, now);
        if (now < nextSampleTime) return;
        // One more sample after the workload covers a table whose only requests came at its end.
        const index = Math.min(Math.floor(now / interval), intervalCount);
        limits.sample(index, world);
        nextSampleTime =
          index === intervalCount ? Number.POSITIVE_INFINITY : (index + 1.5) * interval;
      },
    },
    drawn() {
      tracker.finish();
      const described = [...resources.write.values(), ...resources.read.values()].map(
        (resource) => ({
          ...describeResource(resource, limits, intervalCount, interval / 1e6),
          ...describeHotKey(resource, findHotKey),
          loads: listPartitionLoads(resource, limits, intervalCount, loadEnds / 1e6),
        }),
      );
      if (described.length === 0) return {};
      const includesRetries = tracker.hasTransactionRetries;
      return { demand: { interval, resources: described, includesRetries } };
    },
  };
}

function countIntervals(seconds: number): number {
  const length = intervalChoices.find((each) => each * maxIntervals >= seconds);
  return length === undefined ? maxIntervals : Math.max(minIntervals, Math.round(seconds / length));
}

const createResource = (
  { table, direction, arrived }: TrackedAttempt,
  intervalCount: number,
): Resource => ({
  name: table,
  direction,
  total: new DemandCounter(intervalCount),
  partitions: new Map(),
  firstIntervals: new Map(),
  throttling: new Map(),
  firstRequestAt: arrived,
  retries: 0,
});

function addAttempt(
  resource: Resource,
  attempt: TrackedAttempt,
  index: number,
  intervalCount: number,
) {
  const { throttling } = resource;
  const { partition, arrived, earlierParts } = attempt;
  const cause = findCause(attempt);
  resource.total.add(index, attempt, attempt.units);
  resource.firstRequestAt = Math.min(resource.firstRequestAt, arrived);
  if (attempt.isRetry) resource.retries += 1;
  if (cause !== undefined) {
    const { from = arrived, attempts = 0 } = throttling.get(cause) ?? {};
    throttling.set(cause, { from: Math.min(from, arrived), attempts: attempts + 1 });
  }
  const getCounter = (name: string) => getPartitionCounter(resource, name, index, intervalCount);
  // A query or scan can visit several partitions. The last one gets the remaining units.
  let { units } = attempt;
  for (const [name, partUnits] of earlierParts ?? []) {
    getCounter(name).add(index, attempt, partUnits);
    units -= partUnits;
  }
  if (partition !== undefined && (units > 0 || attempt.units === 0))
    getCounter(partition).add(index, attempt, units, cause === "partition");
}

/**
 * A split of partition "p" creates "p.1". In the interval of the split, its requests count toward "p",
 * because a hot key would otherwise appear as two busy partitions.
 */
function getPartitionCounter(
  { partitions, firstIntervals }: Resource,
  name: string,
  index: number,
  intervalCount: number,
): DemandCounter {
  if (!partitions.has(name)) {
    partitions.set(name, new DemandCounter(intervalCount));
    firstIntervals.set(name, index);
  }
  const parent = index <= firstIntervals.get(name)! ? name.replace(/\.\d+$/, "") : name;
  return partitions.get(parent) ?? partitions.get(name)!;
}

function findCause({ table, throttle }: TrackedAttempt): ThrottlingCause | undefined {
  if (throttle === undefined) return undefined;
  if (throttle.resource === table) return "resource";
  return throttle.reason.startsWith("Index") && !isIndexTable(table)
    ? "back-pressure"
    : "partition";
}

function describeResource(
  resource: Resource,
  limits: LimitSamples,
  intervalCount: number,
  seconds: number,
): ResourceDemand {
  const { name, direction, total, partitions, firstRequestAt, retries } = resource;
  const intervalIndexes = Array.from({ length: intervalCount }, (_, index) => index);
  return {
    name,
    kind: isIndexTable(name) ? "gsi" : "table",
    direction,
    ...limits.describeTable(name),
    ...total.describeCost(),
    total: toSeries(
      intervalIndexes.map((index) => total.read(index, seconds)),
      intervalIndexes.map((index) => limits.findTotalLimit(name, direction, index)),
    ),
    busiest: findBusiestPartitions(resource, limits, intervalIndexes, seconds),
    partitions: partitions.size,
    firstRequestAt,
    retries,
    throttling: [...resource.throttling]
      .map(([cause, times]) => ({ cause, ...times }))
      .sort((one, other) => one.from - other.from),
  };
}

/**
 * Returns the series of the busiest and the second busiest partition. They are chosen anew in each
 * interval, so that a hot key stays in view when a split moves it.
 */
function findBusiestPartitions(
  { partitions, direction }: Resource,
  limits: LimitSamples,
  intervalIndexes: readonly number[],
  seconds: number,
): readonly DemandSeries[] {
  const rankings = intervalIndexes.map((index) =>
    [...partitions]
      .map(([name, counter]) => ({
        name,
        isAtLimit: Number(counter.isAtLimit(index)),
        demand: counter.read(index, seconds),
      }))
      .sort(
        (one, other) =>
          other.isAtLimit - one.isAtLimit || other.demand.requested - one.demand.requested,
      )
      .slice(0, 2),
  );
  return [0, 1].slice(0, partitions.size).map((rank) =>
    toSeries(
      rankings.map((ranking) => ranking[rank]!.demand),
      rankings.map((ranking, index) => {
        const { name, demand } = ranking[rank]!;
        const isIdle = demand.requested === 0 && demand.consumed === 0;
        return isIdle ? undefined : limits.findPartitionLimit(name, direction, index);
      }),
    ),
  );
}

function listPartitionLoads(
  { name, direction, partitions }: Resource,
  limits: LimitSamples,
  intervalCount: number,
  seconds: number,
): readonly PartitionLoad[] {
  const names = new Set([...limits.listInitialPartitions(name), ...partitions.keys()]);
  return [...names]
    .sort((one, other) => (one < other ? -1 : 1))
    .map((partition) => {
      const counter = partitions.get(partition);
      let requested = 0;
      for (let index = 0; counter && index < intervalCount; index += 1)
        requested += counter.read(index, seconds).requested;
      const limit = counter && limits.findPartitionLimit(partition, direction, intervalCount);
      return { requested, ...(limit !== undefined && { limit }) };
    });
}

function describeHotKey(
  { partitions, direction }: Resource,
  findHotKey: HotKeyFinder,
): Pick<ResourceDemand, "hotKey"> {
  const [hottest] = [...partitions]
    .filter(([, counter]) => counter.throttledAtLimit > 0)
    .sort(([, one], [, other]) => other.throttledAtLimit - one.throttledAtLimit);
  const hotKey = hottest && findHotKey(hottest[0], direction);
  return hotKey === undefined ? {} : { hotKey };
}
