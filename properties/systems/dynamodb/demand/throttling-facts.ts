/** Derives which limits throttled a run, and the demand on them. */

import type { Operation } from "../../../../sim/client/history.ts";
import { mayWrite } from "../../../../sim/client/request-classes.ts";
import type { Throttle } from "../../../../sim/parts/requests/operation.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { indexTable, isIndexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import type { ObservedRun } from "../../../contracts/system-checks.ts";
import { listWorkloadOperations } from "../../../metrics/workload-operations.ts";
import type { LimitKind, NoSplitReason, ThrottlingFacts } from "../../../results/table-facts.ts";
import { parseResourceName } from "../resource-names.ts";
import {
  type ItemAccess,
  listBursts,
  listDemandWindows,
  listItemAccesses,
  measureDemand,
  minWindow,
} from "./requested-units.ts";
import type { TransactionThrottles } from "./transaction-throttles.ts";

interface Period {
  readonly from: number;
  readonly until: number;
  readonly attempts: number;
}

export interface ExceededLimit extends ReturnType<typeof parseThrottle> {
  /** Samples of the limit while it was throttling, in units per second. */
  readonly capacities: number[];
  /** Set if the limit throttled updates of a GSI. */
  indexUpdates?: Period;
}

export interface ThrottlingLog {
  readonly loadEnds: number;
  readonly transactions: TransactionThrottles;
  readonly limits: Map<string, ExceededLimit>;
  /** The limit of each throttled attempt. `listThrottlingFacts` fills it. */
  readonly limitsByAttempt: Map<number, ThrottlingFacts>;
  /** By table, the periods in which a router throttled while its admission server was silent. */
  readonly fallbacks: Map<string, { readonly from: number; until: number }[]>;
  /** By the name of the new partition, in time order. */
  readonly splits: Map<string, { readonly table: string; readonly at: number }>;
}

const limitsByReason: readonly (readonly [suffix: string, limit: LimitKind])[] = [
  ["ProvisionedThroughputExceeded", "provisioned"],
  ["MaxOnDemandThroughputExceeded", "maximum"],
  ["AccountLimitExceeded", "quota"],
];

/** Identifies the limit behind a throttle. All partitions of a table or GSI share one `id`. */
export function parseThrottle({ reason, resource }: Throttle) {
  const parts = resource.split("/");
  // A resource is named "<table>", or "<table>/<index>", followed by "/<partition>" if it has one.
  const nameLength = reason.startsWith("Index") ? 2 : 1;
  const table = parts.slice(0, nameLength).join("/");
  const partition = parts.length > nameLength ? parts.slice(nameLength).join("/") : undefined;
  const access = /^(Table|Index)Read/.test(reason) ? ("read" as const) : ("write" as const);
  const limit =
    limitsByReason.find(([suffix]) => reason.endsWith(suffix))?.[1] ??
    (partition === undefined ? "previous-peak" : "partition");
  return { id: `${limit} ${access} ${table}`, table, partition, access, limit };
}

/** A run has few distinct throttles but may have millions of throttled attempts. */
function groupByLimit(operations: readonly Operation[], { transactions }: ThrottlingLog) {
  const groups = new Map<string, Operation[]>();
  const ids = new Map<string, string>();
  for (const operation of operations) {
    const throttle = transactions.findThrottle(operation);
    if (throttle === undefined) continue;
    const name = throttle.reason + throttle.resource;
    if (!ids.has(name)) ids.set(name, parseThrottle(throttle).id);
    const id = ids.get(name)!;
    if (!groups.has(id)) groups.set(id, []);
    groups.get(id)!.push(operation);
  }
  return groups;
}

export function listThrottlingFacts(
  log: ThrottlingLog,
  run: ObservedRun,
): readonly ThrottlingFacts[] {
  if (log.limits.size === 0) return [];
  const groups = groupByLimit(listWorkloadOperations(run.history.operations), log);
  // Sort by throttled attempts. Limits that throttled only GSI updates come last.
  const rank = ({ affects, attempts }: ThrottlingFacts): number =>
    affects === "index-updates" ? 0 : attempts;
  return [...log.limits.values()]
    .flatMap((exceeded) => attributeThrottling(exceeded, groups.get(exceeded.id) ?? [], log, run))
    .sort((one, other) => rank(other) - rank(one));
}

/** A router that has lost its admission server names the table's limit, however low the demand is. */
function attributeThrottling(
  exceeded: ExceededLimit,
  throttled: readonly Operation[],
  log: ThrottlingLog,
  run: ObservedRun,
): readonly ThrottlingFacts[] {
  const describe = (attempts: readonly Operation[], revise = (facts: ThrottlingFacts) => facts) => {
    const described = [describeLimit(exceeded, attempts, log, run) ?? []].flat().map(revise);
    for (const { request } of attempts) log.limitsByAttempt.set(request, described[0]!);
    return described;
  };
  const periods = exceeded.partition === undefined ? log.fallbacks.get(exceeded.table) : undefined;
  if (periods === undefined) return describe(throttled);
  const overlaps = (start: number, end = start): boolean =>
    periods.some(({ from, until }) => start <= until && end >= from);
  const { indexUpdates } = exceeded;
  if (indexUpdates !== undefined) {
    // The log has the times at which the rejections arrived, which is a moment after they were sent.
    const isFallback = [indexUpdates.from, indexUpdates.until].every((at) =>
      overlaps(at - minWindow, at),
    );
    return isFallback ? describe(throttled, asFallback) : describe(throttled);
  }
  const isFallback = ({ invoked, completed }: Operation): boolean => overlaps(invoked, completed);
  const [fallback] = describe(throttled.filter(isFallback));
  if (
    fallback === undefined ||
    (fallback.demand ?? 0) > (fallback.capacity ?? Number.POSITIVE_INFINITY)
  )
    return describe(throttled);
  return [
    ...describe(throttled.filter(isFallback), asFallback),
    ...describe(throttled.filter((each) => !isFallback(each))),
  ];
}

const asFallback = ({
  capacity: _,
  laterCapacity: __,
  ...facts
}: ThrottlingFacts): ThrottlingFacts => ({ ...facts, limit: "fallback" });

/**
 * Throttling counts as unfinished if the workload ended within this time (in µs) of the last
 * throttled attempt, or within this many mean gaps between such attempts.
 */
const maxPause = { time: 2_000_000, meanGaps: 3 };

function describeLimit(
  exceeded: ExceededLimit,
  throttled: readonly Operation[],
  log: ThrottlingLog,
  run: ObservedRun,
): ThrottlingFacts | undefined {
  const { table, access, indexUpdates } = exceeded;
  const period: Period | undefined =
    throttled.length === 0
      ? indexUpdates
      : {
          from: throttled[0]!.invoked,
          until: throttled.at(-1)!.invoked,
          attempts: throttled.length,
        };
  if (period === undefined) return undefined;
  const isIndexWrite = isIndexTable(table) && access === "write";
  const pause = Math.max(
    maxPause.time,
    (maxPause.meanGaps * (period.until - period.from)) / period.attempts,
  );
  const periods = listBursts(throttled);
  const facts = {
    resource: parseResourceName(table),
    access,
    affects: throttled.length === 0 ? "index-updates" : isIndexWrite ? "back-pressure" : "requests",
    ...period,
    ...(periods.length > 1 && { periods }),
    ...(period.until + pause >= log.loadEnds && { isUnfinished: true as const }),
  } as const;
  // DynamoDB names the GSI's limit for any full queue, even if the GSI was only unreachable.
  if (isIndexWrite && indexUpdates === undefined) return { limit: "backlog", ...facts };
  return {
    limit: exceeded.limit,
    ...facts,
    ...describeCause(exceeded, throttled, period, log, run),
  };
}

/** Returns the capacity, the demand and, for a partition, its hot key and why it did not split. */
function describeCause(
  exceeded: ExceededLimit,
  throttled: readonly Operation[],
  period: Period,
  log: ThrottlingLog,
  run: ObservedRun,
) {
  const { table, access, capacities } = exceeded;
  const isIndexWrite = isIndexTable(table) && access === "write";
  const [capacity, laterCapacity] = [capacities[0], capacities.at(-1)];
  const [base] = table.split("/");
  const requestsByRegion = groupByRegion(exceeded, run).map((attempts) =>
    attempts.flatMap(listItemAccesses).filter(({ item }) => item?.table === base),
  );
  // The writes that follow the workload's last reads would dilute the demand.
  const windows = listDemandWindows(throttled.filter(({ invoked }) => invoked <= log.loadEnds));
  const demands = isIndexWrite ? [] : requestsByRegion.map((each) => measureDemand(each, windows));
  const demand = demands.includes(undefined) ? undefined : demands.sort((a, b) => b! - a!)[0];
  const hotKey =
    exceeded.limit !== "partition"
      ? undefined
      : isIndexWrite
        ? findHotIndexKey(table, listFirstAttempts(exceeded, run), run)
        : findHotKey(throttled, requestsByRegion.flat(), windows, log);
  const isSplit = [...log.splits.values()].some((each) => each.table === table);
  const noSplit =
    exceeded.limit === "partition" && !isSplit && explainNoSplit(period, hotKey, capacity, run);
  return {
    ...(capacity !== undefined && { capacity }),
    ...(laterCapacity !== undefined && laterCapacity !== capacity && { laterCapacity }),
    ...(demand !== undefined && { demand }),
    ...(hotKey && { hotKey }),
    ...(noSplit && { noSplit }),
  };
}

type Resource = Pick<ExceededLimit, "table" | "access">;

/** Writes to a table count as requests to its GSIs, and reads of an LSI as reads of its table. */
function listAttempts(
  { table, access }: Resource,
  { history, world }: ObservedRun,
): readonly Operation[] {
  const [base = "", index] = table.split("/");
  const spec = world.instancesOf(storageNode)[0]?.state.setup.tables.get(base);
  const findGsi = ({ range }: Operation) =>
    spec?.indexes?.some(({ kind, name }) => kind === "local" && name === range?.index)
      ? undefined
      : range?.index;
  return listWorkloadOperations(history.operations).filter(
    (each) =>
      (each.parts ?? [each]).some(({ item }) => item?.table === base) &&
      (access === "write" ? mayWrite(each) : !mayWrite(each) && findGsi(each) === index),
  );
}

/** Each Region of a strongly consistent table serves its own reads, but applies all writes. */
function groupByRegion(exceeded: ExceededLimit, run: ObservedRun) {
  const attempts = listAttempts(exceeded, run);
  const [base = ""] = exceeded.table.split("/");
  const spec = run.world.instancesOf(storageNode)[0]?.state.setup.tables.get(base);
  if (!spec?.strong || exceeded.access === "write" || exceeded.limit === "partition")
    return [attempts];
  // Clients at a site without a replica have the zone prefix of the Region that they use.
  const findRegion = ({ process }: Operation) =>
    run.history.scopes?.clientPlaces?.get(process)?.zone.split("-")[0];
  return [...new Set(attempts.map(findRegion))].map((region) =>
    attempts.filter((each) => findRegion(each) === region),
  );
}

export const listFirstAttempts = (resource: Resource, run: ObservedRun): readonly Operation[] =>
  listAttempts(resource, run).filter(({ attempt }) => attempt === 0);

/** Returns the value that more than half of the list has, if there is one. */
export function findMajority(values: readonly (string | undefined)[]): string | undefined {
  const counts = new Map<string | undefined, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].find(([, count]) => 2 * count > values.length)?.[0];
}

function findHotKey(
  throttled: readonly Operation[],
  requests: readonly ItemAccess[],
  windows: readonly Pick<Period, "from" | "until">[],
  { transactions }: ThrottlingLog,
): ThrottlingFacts["hotKey"] {
  const key = findMajority(
    throttled.map((each) =>
      each.kind === "scan" ? undefined : transactions.findThrottledKey(each),
    ),
  );
  if (key === undefined) return undefined;
  const keyRequests = requests.filter(({ item }) => item?.key === key);
  const demand = measureDemand(keyRequests, windows);
  const isSingleItem = keyRequests.every(
    (each) => each.key === keyRequests[0]!.key && each.range === undefined,
  );
  return { key, isSingleItem, ...(demand !== undefined && { demand }) };
}

function findHotIndexKey(
  table: string,
  writes: readonly Operation[],
  { world }: ObservedRun,
): ThrottlingFacts["hotKey"] {
  const [base = ""] = table.split("/");
  const attribute = world
    .instancesOf(storageNode)[0]
    ?.state.setup.tables.get(base)
    ?.indexes?.find(({ name }) => indexTable(base, name) === table)?.key;
  if (typeof attribute !== "string") return undefined;
  const key = findMajority(
    writes.flatMap(({ attributes }) => attributes?.[attribute]?.toString() ?? []),
  );
  return key === undefined ? undefined : { key, isSingleItem: false };
}

function explainNoSplit(
  { from, until }: Period,
  hotKey: ThrottlingFacts["hotKey"],
  capacity: number | undefined,
  { world, marks }: ObservedRun,
): NoSplitReason | undefined {
  if (hotKey?.isSingleItem && (hotKey.demand ?? 0) > (capacity ?? Number.POSITIVE_INFINITY))
    return { kind: "single-item" };
  const config = world.instancesOf(storageNode)[0]?.state.setup.config;
  if (config === undefined) return undefined;
  if (!config.splitting) return { kind: "disabled" };
  if (marks.has("split-started")) return { kind: "in-progress" };
  if (marks.has("split-refused-moving-front")) return { kind: "sequential-keys" };
  const { splitTriggerDelay, splitCheckInterval, consumptionWindow } = config;
  // Splits are triggered by a moving average of the load, which takes a window to rise.
  const delay = consumptionWindow * 1e6 + splitTriggerDelay + splitCheckInterval;
  return until - from < delay ? { kind: "too-short", splitAfter: splitTriggerDelay } : undefined;
}
