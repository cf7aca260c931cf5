/** Selects the rows of the throttling picture: the limits that were hit, and what explains them. */

import type {
  ResourceDemand,
  ThrottlingCause,
} from "../../../properties/results/capacity-demand.ts";
import { toRegionId } from "../../../properties/results/display-names.ts";
import type { IncidentScope } from "../../../properties/results/incident.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { findMax, sum } from "../../statistics/collections.ts";

/** A row that all panes draw on one scale. */
export interface RowChoice {
  readonly name: string;
  readonly direction: ResourceDemand["direction"];
  /** "busiest" and "second" are the two busiest partitions. "burst" is the saved burst capacity. */
  readonly part: "total" | "busiest" | "second" | "burst" | "backlog";
}

/** The picture opens the report, so it shows only the limits that matter most. */
const maxRows = 3;

export const findResource = (
  { demand }: CaseRecording,
  { name, direction }: Omit<RowChoice, "part">,
): ResourceDemand | undefined =>
  demand?.resources.find((each) => each.name === name && each.direction === direction);

export const findThrottling = ({ throttling }: ResourceDemand, cause: ThrottlingCause) =>
  throttling.find((each) => each.cause === cause);

/** Returns the highest demand as a fraction of the limit at that time, or 0 without a limit. */
const computePeakUse = ({ requested, limit }: ResourceDemand["total"]): number =>
  findMax(requested.map((value, index) => (limit?.[index] ? value / limit[index] : 0)));

/** True if more than two seconds of burst capacity was spent before the table's limit was hit. */
export function hasExhaustedBurst(resource: ResourceDemand, interval: number): boolean {
  const { consumed, limit } = resource.total;
  const throttlingAtLimit = findThrottling(resource, "resource");
  if (!resource.hasBurst || throttlingAtLimit === undefined || limit === undefined) return false;
  const index = Math.floor(throttlingAtLimit.from / interval);
  const excess = consumed.slice(0, index + 1).map((value, at) => Math.max(0, value - limit[at]!));
  return (sum(excess) * interval) / 1e6 > 2 * limit[index]!;
}

/** Rows of lower priority are dropped first. */
const priorities = { limitHit: 5, table: 4, backlog: 3, context: 2, other: 1 };

interface Candidate extends RowChoice {
  readonly priority: number;
}

const createCandidate = (
  { name, direction }: ResourceDemand,
  part: RowChoice["part"],
  priority: number,
): Candidate => ({ name, direction, part, priority });

function isInScope({ name, direction }: RowChoice, { resource, access }: IncidentScope): boolean {
  if (resource === undefined || direction !== (access ?? direction)) return false;
  // A row has a name such as "orders" or "eu_west_1:orders/by-day".
  if (resource.region && !name.startsWith(`${toRegionId(resource.region)}:`)) return false;
  return `:${name}`.endsWith(`${resource.kind === "gsi" ? "/" : ":"}${resource.name}`);
}

/** The rows of the limit in `scope` are never dropped for those of another. */
export function selectRows(
  recordings: readonly CaseRecording[],
  scope: IncidentScope = {},
): readonly RowChoice[] {
  const resources = recordings.flatMap(({ demand }) =>
    (demand?.resources ?? []).map((resource) => ({ resource, interval: demand!.interval })),
  );
  const throttled = resources
    .filter(({ resource }) => resource.throttling.length > 0)
    .sort((one, other) => compareThrottled(one.resource, other.resource));
  const candidates =
    throttled.length > 0
      ? throttled.flatMap(({ resource, interval }) => listThrottledRows(resource, interval))
      : listRowsNearestLimit(resources.map(({ resource }) => resource));
  // Several cases can propose the same row.
  const candidatesByRow = Map.groupBy(
    candidates,
    ({ name, direction, part }) => `${direction} ${part} ${name}`,
  );
  const distinct = [...candidatesByRow.values()].map((group) => group[0]!);
  const rank = (row: Candidate): number =>
    row.priority +
    (row.priority > priorities.context && isInScope(row, scope) ? priorities.limitHit : 0);
  const topRows = distinct.toSorted((one, other) => rank(other) - rank(one)).slice(0, maxRows);
  return distinct.filter((candidate) => topRows.includes(candidate));
}

function listThrottledRows(resource: ResourceDemand, interval: number): readonly Candidate[] {
  const { kind, direction, partitions } = resource;
  const isHot = findThrottling(resource, "partition") !== undefined;
  const isOverLimit = findThrottling(resource, "resource") !== undefined;
  const usualPriority = kind === "table" ? priorities.table : priorities.other;
  return [
    createCandidate(resource, "total", isOverLimit ? priorities.limitHit : usualPriority),
    isHot && createCandidate(resource, "busiest", priorities.limitHit),
    isHot && partitions > 1 && createCandidate(resource, "second", priorities.context),
    kind === "gsi" &&
      direction === "write" &&
      createCandidate(resource, "backlog", priorities.backlog),
    hasExhaustedBurst(resource, interval) && createCandidate(resource, "burst", priorities.context),
  ].filter((candidate) => candidate !== false);
}

function listRowsNearestLimit(resources: readonly ResourceDemand[]): readonly Candidate[] {
  const sortByUse = (use: (resource: ResourceDemand) => number) =>
    resources.toSorted((one, other) => use(other) - use(one));
  const byTotal = sortByUse(({ total }) => computePeakUse(total));
  const byPartition = sortByUse(({ busiest: [first] }) => (first ? computePeakUse(first) : 0));
  return [
    ...byTotal.map((resource) => createCandidate(resource, "total", priorities.other)),
    ...byPartition
      .slice(0, 1)
      .map((resource) => createCandidate(resource, "busiest", priorities.context)),
  ];
}

/** Tables come before their GSIs, and then the most throttled comes first. */
const compareThrottled = (one: ResourceDemand, other: ResourceDemand): number =>
  Number(one.kind === "gsi") - Number(other.kind === "gsi") ||
  sum(other.total.throttled) - sum(one.total.throttled);

/** Lists the queues of updates from the table's partitions to a GSI. */
export const listQueues = ({ indexes }: CaseRecording, { name }: ResourceDemand) =>
  indexes?.queues.filter((queue) => queue.name.endsWith(` to ${name}`)) ?? [];

/**
 * A table sends only a limited number of updates to a GSI at a time, so a throttled GSI does not
 * see its full demand. This returns that demand: the consumption plus the growth of the backlog.
 */
export function withQueuedDemand(
  recording: CaseRecording,
  resource: ResourceDemand,
): ResourceDemand {
  const { total, direction, throttling, meanCost = 1 } = resource;
  const queues = listQueues(recording, resource);
  if (direction === "read" || throttling.length === 0 || queues.length === 0) return resource;
  const { interval } = recording.demand!;
  const getBacklog = (index: number): number =>
    sum(queues.map(({ steps }) => steps.findLast(([at]) => at < index * interval)?.[1] ?? 0));
  const requested = total.consumed.map((consumed, index) => {
    const growth = (getBacklog(index + 1) - getBacklog(index)) / (interval / 1e6);
    return Math.max(0, consumed + meanCost * growth);
  });
  const throttled = total.throttled.map((value, index) => (value > 0 ? requested[index]! : 0));
  return { ...resource, total: { ...total, requested, throttled } };
}
