/** Estimates the size of a run before it starts. It ignores retries and faults. */

import {
  type ClosedArrivals,
  countArrivals,
  drawThinkTime,
} from "../../sim/client/workload/arrivals.ts";
import { countReadBacks } from "../../sim/client/workload/read-back.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { Deployment, System } from "../../sim/kernel/system.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { findSettingValue } from "../../sim/parts/settings/setting.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { countText, lengthText } from "../../sim/parts/text/number-text.ts";
import type { ClientGroup } from "./runner/prepare/client-placement.ts";
import type { Phases } from "./runner/prepare/phases.ts";
import type { Scenario } from "./scenario.ts";

interface PlannedRun {
  readonly system: System;
  readonly deployment: Deployment;
  readonly clientGroups: readonly ClientGroup[];
  readonly phases: Phases;
}

export interface RunSize {
  /** Each item of a batch counts as a request. */
  readonly requests: number;
  /** The requests if every response is slow, which matters only in a closed loop. */
  readonly minRequests: number;
  readonly gsiUpdates: number;
  readonly events: number;
  /** The length of the workload, in µs. */
  readonly length: number;
}

/** A run of this size would take days, and its history would fill about a terabyte. */
const maxRequests = 2_000_000_000;

/** @throws RangeError if the run is too large to finish */
export function checkRunSize(
  { minRequests, length }: RunSize,
  maxEvents = Number.POSITIVE_INFINITY,
): void {
  // Every request takes at least one event.
  if (Math.min(minRequests, maxEvents) <= maxRequests) return;
  const rate = countText(Math.round((minRequests * 1e6) / length));
  throw new RangeError(
    `the run has about ${countText(Math.round(minRequests))} requests (${rate} per second for ${lengthText(length)}), and the limit is ${countText(maxRequests)}: lower the rate or the duration, or use quorate plan`,
  );
}

/** @throws RangeError if the scenario is a file that is too large to simulate */
export function rejectLargeFile({ file }: Pick<Scenario, "file">): void {
  if (file?.sizeError) throw new RangeError(file.sizeError.position + file.sizeError.reason);
}

const eventsPerRequest = 14;
const eventsPerGsiUpdate = 17;

/** The messages and timers of an idle server in each heartbeat interval. */
const eventsPerHeartbeat = 3.75;
/** The interval that is assumed for a system without a heartbeat setting, in µs. */
const typicalHeartbeat = 250_000;

/** The assumed latency of a request in a closed loop, in µs. */
const typicalLatency = 3_000;
/** The default client timeout, in µs. */
const slowLatency = 1_000_000;

export function estimateRunSize({ clientGroups, deployment, phases, system }: PlannedRun): RunSize {
  const requests = clientGroups.reduce((sum, group) => sum + estimateRequests(group), 0);
  const minRequests = clientGroups.reduce(
    (sum, group) => sum + estimateRequests(group, slowLatency),
    0,
  );
  const gsiUpdates = clientGroups.reduce(
    (sum, group) => sum + estimateArrivals(group, typicalLatency) * countGsiUpdates(group.workload),
    0,
  );
  const servers = deployment.placements.filter(({ lazy }) => !lazy).length;
  const background = estimateIdleEvents(system, servers, phases.loadEnds);
  const events = requests * eventsPerRequest + gsiUpdates * eventsPerGsiUpdate + background;
  return { requests, minRequests, gsiUpdates, events, length: phases.loadEnds };
}

function estimateIdleEvents({ settings }: System, servers: number, length: number): number {
  // A user's protocol may have a setting with the shorter name.
  const heartbeat =
    parseDuration(
      findSettingValue(settings, "leaderHeartbeatInterval") ??
        findSettingValue(settings, "heartbeat") ??
        "",
    ) || typicalHeartbeat;
  return (servers * eventsPerHeartbeat * length) / heartbeat;
}

/** A message storm of this size already takes many seconds and hundreds of megabytes. */
const minEventBudget = 1_000_000;
/** During an outage, the retries of an SDK and of DynamoDB's routers take about 80 times the estimate. */
const requestMargin = 200;
/** The health checks of a relational database take about five times the estimate. */
const idleMargin = 10;
/** A run continues beyond its planned end if a recovery is late. */
const lateRecovery = seconds(300);

/** Returns a number of events far above what the run needs, even if every lazy role starts. */
export function estimateEventBudget(run: PlannedRun): number {
  const { system, deployment, clientGroups, phases } = run;
  const items = clientGroups.reduce(
    (sum, group) => sum + estimateRequests(group) * countItemsPerRequest(group.workload),
    // A backfill or a repair can copy every initial item.
    deployment.stored?.length ?? 0,
  );
  const work = items * eventsPerRequest + estimateRunSize(run).gsiUpdates * eventsPerGsiUpdate;
  const idle = estimateIdleEvents(system, deployment.placements.length, phases.end + lateRecovery);
  return Math.ceil(minEventBudget + requestMargin * work + idleMargin * idle);
}

const countItemsPerRequest = (workload: Workload): number =>
  isRecorded(workload) ? 1 : (workload.transactions?.items ?? 1);

/** Returns the GSI updates per arrival, if each write changes every GSI of its table. */
function countGsiUpdates(workload: Workload): number {
  if (isRecorded(workload) || workload.table === undefined) return 0;
  const { mix, batch = 1, indexes = [] } = workload;
  const total = Object.values(mix).reduce((sum, weight) => sum + weight, 0);
  const reads = mix.get + (mix.query ?? 0) + (mix.scan ?? 0) + (mix.transactGet ?? 0);
  return batch * (1 - reads / total) * indexes.filter(({ by }) => by !== undefined).length;
}

function estimateRequests(group: ClientGroup, latency = typicalLatency): number {
  const { workload } = group;
  const perArrival = isRecorded(workload) ? 1 : (workload.batch ?? 1) + countReadBacks(workload);
  return estimateArrivals(group, latency) * perArrival;
}

function estimateArrivals(
  { workload: { arrivals }, from, until, clients }: ClientGroup,
  latency: number,
): number {
  if (arrivals.kind === "recorded") return arrivals.log.times.length;
  if (arrivals.kind === "closed") {
    const workers = clients.length * arrivals.perClient;
    return (workers * (until - from)) / (latency + estimateThinkTime(arrivals));
  }
  return countArrivals(arrivals, from, until);
}

/** Averages samples at evenly spread points of the distribution. */
function estimateThinkTime(arrivals: ClosedArrivals): number {
  const samples = 16;
  let [sum, point] = [0, 0];
  // Steps of 2^32 divided by the golden ratio cover the 32-bit range evenly.
  const nextPoint = (): number => (point = (point + 0x9e37_79b9) >>> 0);
  for (let sample = 0; sample < samples; sample += 1) sum += drawThinkTime(arrivals, nextPoint);
  return sum / samples;
}
