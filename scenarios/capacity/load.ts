/**
 * What a load means beyond a run. It either ends, or it has a lasting rate: its last rate, the mean
 * of its cycle, the measured rate of its workers, or the last minute of a recording. Times are in µs.
 */

import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { countReadBacks } from "../../sim/client/workload/read-back.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { omitUndefined } from "../../sim/parts/settings/omit-undefined.ts";
import type { ClientDemand, Demand } from "../engine/case-demand.ts";
import {
  buildArrivals,
  findMinLength,
  getSegments,
  hasOwnLength,
  type RateSegment,
  repeats,
  sumLengths,
} from "../engine/overrides/rate-schedule.ts";
import { findObstacle } from "./plan/demand.ts";
import type { Load } from "./plan/input.ts";
import { countRequests } from "./plan/traffic/request-costs.ts";

export const day = 86_400_000_000 as Duration;

/** A recording is too uneven for one second to stand for its first or last rate. */
export const recordingWindow = 60_000_000;

interface LoadPart extends Pick<ClientDemand, "from" | "until"> {
  /** Empty for a constant rate. */
  readonly rate: readonly RateSegment[];
}

const isJob = ({ rate }: Pick<LoadPart, "rate">): boolean =>
  rate.at(-1)?.length !== undefined && !repeats(rate);

const hasEnd = (part: LoadPart): boolean => Number.isFinite(part.until) || isJob(part);

/** A short cycle repeats for less than a day, because a plan needs a step for each of its segments. */
const maxRepeatedSegments = 20_000;

/** @param written the duration that the user wrote, which the default duration of a run is not */
export function defineLoad(parts: readonly LoadPart[], written: number | undefined): Load {
  const getListedEnd = (part: LoadPart): number => {
    if (Number.isFinite(part.until)) return part.until;
    const isStretched = isJob(part) && !hasOwnLength(part.rate);
    return part.from + sumLengths(part.rate) + (isStretched && written === undefined ? day : 0);
  };
  const cycles = parts.filter((part) => !hasEnd(part) && repeats(part.rate));
  // From this time on, only lasting rates remain.
  const settled = Math.max(
    ...parts.map((it) => (cycles.includes(it) ? it.from : getListedEnd(it))),
  );
  const stated = written ?? settled;
  // `--duration` can cut a run short of the end of a job.
  if (parts.every(hasEnd)) return { periods: stated < settled ? [stated, settled] : [stated] };
  const cycle = Math.max(0, ...cycles.map(({ rate }) => sumLengths(rate)));
  const horizon = Math.min(
    day,
    ...cycles.map(({ rate }) => sumLengths(rate) * Math.ceil(maxRepeatedSegments / rate.length)),
  );
  const shortest = Math.max(stated, horizon);
  const length =
    settled < shortest && settled + cycle <= shortest
      ? shortest
      : settled + Math.max(horizon, cycle);
  return {
    periods: stated > 0 && stated < length ? [stated, length] : [length],
    // Many cycles give a better mean if tenants have different ones.
    lastingWindow: cycle && cycle * Math.ceil((length - settled) / 10 / cycle),
  };
}

const getWrittenLength = ({ length, hasDefaultLength }: Demand) =>
  hasDefaultLength ? undefined : length;

/** Scripted requests, and rate steps in code, end with the run. */
function toPart({ workload: { arrivals }, from, until }: ClientDemand, length: number): LoadPart {
  const rate = arrivals.kind === "open" ? getSegments(arrivals) : undefined;
  const endsWithRun = rate === undefined && ("rates" in arrivals || "log" in arrivals);
  return { rate: rate ?? [], from, until: endsWithRun ? Math.min(until, length) : until };
}

export const defineCaseLoad = (demand: Demand): Load =>
  defineLoad(
    demand.groups.map((group) => toPart(group, demand.length)),
    getWrittenLength(demand),
  );

/** Returns the same clients with their rates until `length`, instead of the end of a run. */
export function continueDemand(demand: Demand, length: number): Demand {
  const groups = demand.groups.map((group): ClientDemand => {
    const { rate, from, until } = toPart(group, demand.length);
    if (rate.length === 0 || Number.isFinite(until)) return { ...group, until };
    // The segments without a duration share the written one, after which the last rate holds.
    const end = repeats(rate) ? length : (getWrittenLength(demand) ?? length);
    const span = Math.max(end - from, findMinLength(rate)) as Duration;
    const { perSecond, rates = [{ from: 0, perSecond }] } = buildArrivals(rate, span);
    const last = repeats(rate)
      ? []
      : [{ from: span, perSecond: isJob({ rate }) ? 0 : rate.at(-1)!.to }];
    const steps = [...rates, ...last].map((it) => ({ ...it, from: (it.from + from) as Duration }));
    const arrivals = { kind: "open", perSecond, rates: steps } as const;
    return { ...group, workload: { ...group.workload, arrivals } as ClientDemand["workload"] };
  });
  return { ...demand, groups };
}

/** Returns the part of the load that a run covers. */
export const endWithRun = <Own extends Demand>(demand: Own): Own => ({
  ...demand,
  hasDefaultLength: false,
  groups: demand.groups.map((it) => ({ ...it, until: Math.min(it.until, demand.length) })),
});

/** False if the rates depend on the responses or on the duration, so that a longer run has other ones. */
export const startsAlikeIfLonger = ({ groups, length }: Demand): boolean =>
  !hasWorkers(groups) &&
  groups.every((group) =>
    toPart(group, length).rate.every(
      (each, at, all) =>
        each.length !== undefined || (at === all.length - 1 && each.from === each.to),
    ),
  );

export const hasWorkers = (groups: readonly Partial<Pick<ClientDemand, "workload">>[]): boolean =>
  groups.some(({ workload }) => workload?.arrivals.kind === "closed");

/** Gives each group of workers the constant rate at which it sent requests in a run. */
export function measureWorkers<Own extends Demand>(demand: Own, { measures }: CaseResult): Own {
  const groups = demand.groups.map((group) => {
    const { workload, tenant, from, until } = group;
    if (!("mix" in workload) || workload.arrivals.kind !== "closed") return group;
    const { readBack: _, ...own } = workload;
    const open = { ...own, arrivals: { kind: "open", perSecond: 1 } } as const;
    if (findObstacle({ workload: open })) return group;
    const { read, write } = countRequests(open);
    const requests = measures[tenant === undefined ? "requests" : `${tenant}.requests`]?.value || 1;
    const seconds = (Math.min(until, demand.length) - from) / 1e6;
    const perSecond = requests / seconds / (read + write + countReadBacks(workload));
    return { ...group, workload: { ...workload, arrivals: { kind: "open", perSecond } } as const };
  });
  return { ...demand, groups, isMeasured: hasWorkers(demand.groups) };
}

const costFields = ["monthlyCost", "month12Cost", "unthrottledCost", "pricing", "usage", "bill"];
const throttlingFields = `length requests throttledRequests throttledShare throttledAttempts
  conflictedRequests minThrottledShare limits window resources storedBytes worstMoment caveats`.split(
  /\s+/,
);

/**
 * Returns the plan of the whole load. It has the throttling of the worse period, because a day
 * dilutes a spike, and the cost of the stated period or of a day, whichever is longer.
 */
export function combinePeriods(plans: readonly CapacityPlan[]): CapacityPlan {
  const [first, last] = [plans[0]!, plans.at(-1)!];
  const pick = (plan: CapacityPlan, fields: readonly string[]) =>
    Object.fromEntries(fields.map((field) => [field, plan[field as keyof CapacityPlan]]));
  return omitUndefined({
    ...last,
    ...(first.throttledShare > last.throttledShare && pick(first, throttlingFields)),
    ...(first.length >= day && pick(first, costFields)),
    periods: plans.flatMap(({ periods }) => periods),
  }) as CapacityPlan;
}
