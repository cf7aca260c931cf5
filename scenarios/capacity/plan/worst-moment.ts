/**
 * Finds the flags with which `run my-table` reproduces a plan's worst moment in a few seconds. That
 * is the time step with the most throttling or, without any, with the highest utilization.
 */

import type { WorstMoment } from "../../../properties/capacity/capacity-plan.ts";
import { initialOnDemandPeaks } from "../../../sim/systems/dynamodb/partitions.ts";
import type { WorkloadFlagValues } from "../../inputs/workload/workload-flag-parser.ts";
import { buildRecordedMomentFlags } from "./recorded-limits.ts";
import type { Moment, PlanState } from "./setup.ts";
import { type ByDirection, toMicroseconds } from "./timeline.ts";
import { countRequests } from "./traffic/request-costs.ts";

export const captureMoment = (
  { context, resources }: PlanState,
  severity: number,
  requests: ByDirection,
): Moment => ({
  at: context.now,
  severity,
  isThrottled: context.excess > 0,
  utilization: context.utilization,
  requests,
  isOnDemand: resources[0]!.write.growth !== undefined,
  capacities: resources.map(({ read, write }) => ({ read: read.rate, write: write.rate })),
});

/** The event simulation takes a few CPU seconds for this many requests. */
const requestBudget = 10_000;

/** It takes about as long for this many idle seconds. */
const maxSeconds = 600;

const formatNumber = (value: number): string => String(Number(value.toPrecision(4)));

const formatShare = (share: number): string => String(Number(share.toFixed(4)));

export function describeWorstMoment(state: PlanState, flags: WorkloadFlagValues): WorstMoment {
  const { input, context } = state;
  const moment = state.worst!;
  const { read, write } = moment.requests;
  const counts = countRequests(input.workload);
  const isRecorded = input.metrics !== undefined || input.log !== undefined;
  // `--rate` counts the items of a batch, but a read-then-put only once. A preset becomes plain
  // gets and puts.
  const requestsPerCall = input.isPreset ? 1 : counts.read + counts.write;
  const perArrival = isRecorded ? 1 : (input.workload.batch ?? 1) / requestsPerCall;
  const rate = Math.max(1 / maxSeconds, (read + write) * perArrival || 1);
  // A slow workload runs for longer, so that it has some requests.
  const preferredSeconds = Math.min(maxSeconds, Math.max(10, Math.round(10 / rate)));
  const seconds = Math.max(3, Math.min(preferredSeconds, Math.floor(requestBudget / rate)));
  const { length: _length, updateTable: _updates, ...otherFlags } = flags;
  const load: Record<string, string> = {
    ...replaceCapacityFlags(state, otherFlags, moment),
    ...((isRecorded || input.isPreset) && describeRequests(state, moment)),
    ...includeLargeReads(state, rate * seconds),
    rate: `${formatNumber(rate)}/s`,
    length: `${seconds}s`,
    ...buildRecordedMomentFlags(state, moment),
  };
  if (input.metrics !== undefined && "requests" in load) delete load.writes;
  // The tokens and queues that a run starts with would hide an overload for this many seconds.
  const hiddenSeconds = context.config.tokenRequestInterval / 1e6 / (moment.utilization - 1);
  const hasBackpressure = context.limits.some(
    ({ resourceKind, direction }) => resourceKind === "gsi" && direction === "write",
  );
  const changes = {
    ...(moment.isThrottled &&
      hiddenSeconds > seconds / 3 && { tokenRequestInterval: "200ms", admissionTokenTtl: "400ms" }),
    ...(hasBackpressure && { gsiMinQueueSize: "10", gsiQueueDuration: "10ms" }),
  };
  const from = Math.min(...context.limits.map(({ from, until }) => Math.min(from, until)));
  return {
    at: moment.isThrottled ? Math.max(from, toMicroseconds(moment.at)) : toMicroseconds(moment.at),
    load,
    changes,
  };
}

/** A short run shows the effect of large reads only if it has about this many. */
const largeReadsPerRun = 3;

function includeLargeReads({ context, input }: PlanState, requests: number): WorkloadFlagValues {
  const kind = context.limits.find(({ largeRequest }) => largeRequest)?.largeRequest?.kind;
  if (kind !== "scan" && kind !== "query") return {};
  const counts = countRequests(input.workload);
  if (counts[kind] * requests >= largeReadsPerRun) return {};
  const weights = { get: counts.read - counts[kind], put: counts.write };
  const others = Object.entries(weights).map(
    ([name, share]) => [name, Math.round(share * requests)] as const,
  );
  const mix = [...others.filter(([, count]) => count > 0), [kind, largeReadsPerRun]];
  return { requests: mix.map((pair) => pair.join("=")).join(",") };
}

/** Pins the capacity to the value that auto scaling, updates or on-demand growth had reached. */
function replaceCapacityFlags(
  { input: { table }, resources }: PlanState,
  flags: WorkloadFlagValues,
  { isOnDemand, isThrottled, utilization, capacities }: Moment,
): WorkloadFlagValues {
  const [tableCapacity, ...gsis] = capacities as [ByDirection, ...ByDirection[]];
  const wasOnDemand = table.capacity.mode === "on-demand";
  const without = (...names: string[]): WorkloadFlagValues =>
    Object.fromEntries(Object.entries(flags).filter(([name]) => !names.includes(name)));
  const format = (units: number): string => String(Math.round(units));
  if (isOnDemand) {
    const initial = { read: 2 * initialOnDemandPeaks.read, write: 2 * initialOnDemandPeaks.write };
    const warmFlag = (
      name: string,
      rates: readonly ByDirection[],
      direction: keyof ByDirection,
    ) => {
      const units = Math.max(...rates.map((each) => each[direction]));
      return units > initial[direction] && { [name]: format(units) };
    };
    return {
      ...(wasOnDemand ? flags : { ...without("wcu", "rcu", "indexWcu", "indexRcu"), onDemand: "" }),
      ...warmFlag("warmWcu", [tableCapacity], "write"),
      ...warmFlag("warmRcu", [tableCapacity], "read"),
      ...warmFlag("indexWarmWcu", gsis, "write"),
      ...warmFlag("indexWarmRcu", gsis, "read"),
    };
  }
  const start = table.start ?? (table.capacity.scaling && "in-service");
  const perIndex = (direction: keyof ByDirection): string =>
    gsis.every((each) => each[direction] === gsis[0]![direction])
      ? format(gsis[0]![direction])
      : gsis.map((each, gsi) => `${resources[gsi + 1]!.name}=${format(each[direction])}`).join(",");
  return {
    ...without("onDemand", "maxWcu", "maxRcu", "start"),
    wcu: format(tableCapacity.write),
    rcu: format(tableCapacity.read),
    ...(gsis.length > 0 && { indexWcu: perIndex("write"), indexRcu: perIndex("read") }),
    ...(!isThrottled && start === "in-service" && { start }),
    // A rate below the capacity would start with the burst capacity that this moment lacks.
    ...(isThrottled && utilization < 1 && { start: "new" }),
  };
}

/** Describes the requests of a workload file as gets and puts. */
function describeRequests({ input, traffic }: PlanState, { requests }: Moment): WorkloadFlagValues {
  const { read, write } = requests;
  const { keys } = input.workload;
  const [hottest] = traffic.keys[0]!;
  const hotShare =
    ((hottest?.read ?? 0) * read + (hottest?.write ?? 0) * write) / (read + write || 1);
  const logKeys = input.log?.arrivals.log.keyNames.length;
  return {
    writes: formatShare(write / (read + write || 1)),
    itemBytes: `${traffic.itemBytes}B`,
    ...(traffic.strongShare >= 0.5 && { reads: "strong" }),
    ...(logKeys !== undefined && { keys: `hot:${formatShare(hotShare)}:${logKeys}` }),
    ...(input.isPreset &&
      "exponent" in keys && { keys: `${keys.kind}:${keys.exponent}:${keys.keys}` }),
  };
}
