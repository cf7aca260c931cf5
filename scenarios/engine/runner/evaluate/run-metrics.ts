/** Computes the metrics of a run, both the common ones and the system-specific ones. */

import type { Recorder } from "../../../../properties/contracts/system-checks.ts";
import { assessDurability } from "../../../../properties/history-analysis/durability.ts";
import {
  measureRequests,
  measureRun,
  type UnsentRequests,
} from "../../../../properties/metrics/measures.ts";
import { computeRequestMetrics } from "../../../../properties/metrics/request-metrics.ts";
import type { HistoryRecorder } from "../../../../properties/recorders/history-recorder.ts";
import type { LeadershipRecorder } from "../../../../properties/recorders/leadership-recorder.ts";
import { toDisplayName } from "../../../../properties/results/display-names.ts";
import type { Measure, Measures } from "../../../../properties/results/measure.ts";
import {
  isReplicaMetric,
  splitMetricName,
} from "../../../../properties/results/metric-records/metric-prefixes.ts";
import type { History } from "../../../../sim/client/history.ts";
import type { Traffic } from "../../../../sim/kernel/observer.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { at, type SimTime } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { toFaultBands } from "./fault-bands.ts";

/**
 * Collects the metrics of the system's recorders. Metrics that need the final states are computed
 * immediately, and those that need only the history are computed when the returned function is
 * called.
 */
export function collectSystemMetrics(
  { marks, world }: Simulation,
  recorder: HistoryRecorder,
  recorders: readonly Recorder[],
): () => readonly Measures[] {
  const measure = (each: Recorder): Measures =>
    each.measures({ history: recorder.history(), marks, world });
  const stateMetrics = recorders.map((each) => (each.isOfHistory ? undefined : measure(each)));
  return () => recorders.map((each, index) => stateMetrics[index] ?? measure(each));
}

export function measureFinalCopies(
  copies: ReadonlyMap<string, readonly string[]> | undefined,
): Measures {
  if (copies === undefined) return {};
  let value = 0;
  for (const texts of copies.values()) if (texts.some((text) => text !== texts[0])) value += 1;
  return { divergentKeysAtEnd: { value, unit: "count" } };
}

const servedShares = [
  "served",
  "requestsServed",
  "writesServed",
  "readsServed",
  "availability",
  "availabilityDuringFaults",
];

/** Each request that was due while no client ran might have been served, or not. */
function boundServedShares(
  metrics: Record<string, Measure>,
  { operations }: History,
  faults: Assembled["faults"],
  { unobserved = 0 }: UnsentRequests,
  tenant?: string,
): void {
  if (unobserved === 0) return;
  const sent = operations.filter(
    (it) => it.phase === "load" && it.retryOf === undefined && (!tenant || it.tenant === tenant),
  );
  const sentDuringFaults = sent.filter(({ invoked }) =>
    faults.some(({ from, until }) => from <= invoked && invoked < until),
  );
  for (const name of servedShares.map((each) => (tenant ? `${tenant}.${each}` : each))) {
    const share = metrics[name];
    if (share === undefined) continue;
    const { length } = name.endsWith("DuringFaults") ? sentDuringFaults : sent;
    const unknown = unobserved / (unobserved + length);
    const lower = share.value * (1 - unknown);
    metrics[name] = { ...share, lower, upper: Math.min(1, lower + unknown) };
  }
}

/** Recorders and clients know a Region by its ID, but its metrics have its real name. */
function withRegionNames(metrics: Measures, { regions, clientGroups }: Assembled): Measures {
  if (regions === undefined) return metrics;
  const rename = (key: string): string => {
    const [prefix, name] = splitMetricName(key);
    if (prefix === undefined) return key;
    const region = isReplicaMetric(name)
      ? toDisplayName(prefix, regions)
      : clientGroups.find(({ tenant }) => tenant === prefix)?.region;
    return `${region ?? prefix}.${name}`;
  };
  return Object.fromEntries(Object.entries(metrics).map(([key, each]) => [rename(key), each]));
}

/** Measures the requests of the workload, which is the first and cheapest step of `measureCase`. */
export function observeRequests(
  { now }: Simulation,
  { faults, phases }: Assembled,
  history: History,
  unsent: UnsentRequests = {},
) {
  // A stopped run has metrics only up to the time at which it stopped.
  const loadEnds = Math.min(at(phases.loadEnds), now) as SimTime;
  const observed = { history, loadEnds, unsent, faults: toFaultBands(faults, phases.loadEnds) };
  const requests = measureRequests(observed);
  const metrics = { ...requests.classes, ...requests.served };
  boundServedShares(metrics, history, faults, unsent);
  return { ...observed, requests, metrics };
}

/**
 * Returns the common metrics merged with `systemMetrics`, and facts about requests and leaders.
 * The last parameter is the traffic at the end of the workload.
 */
export function measureCase(
  { world }: Simulation,
  assembled: Assembled,
  observed: ReturnType<typeof observeRequests>,
  systemMetrics: readonly Measures[],
  staleness?: Measures,
  leaders?: LeadershipRecorder,
  unsentByTenant: ReadonlyMap<string, UnsentRequests> = new Map(),
  { sent, bytes = 0 }: Traffic = world.traffic(),
) {
  const { clientGroups, faults } = assembled;
  const { history, unsent } = observed;
  const spans = new Map(clientGroups.map(({ tenant = "", from, until }) => [tenant, until - from]));
  const bulkBytes = systemMetrics.reduce((sum, each) => sum + (each.bulkBytes?.value ?? 0), 0);
  const {
    metrics: commonMetrics,
    facts,
    outages,
  } = measureRun({
    ...observed,
    explainOutage: leaders?.explain,
    spans,
    staleness,
    traffic: world.traffic(),
    workloadTraffic: { sent, bytes: bytes - bulkBytes },
  });
  const leadership = leaders?.summarize();
  const all: Record<string, Measure> = {
    ...commonMetrics,
    ...computeRequestMetrics(history),
    ...(leadership && { failovers: { value: leadership.failovers, unit: "count" } }),
  };
  Object.assign(all, ...systemMetrics);
  // Each unchecked write may be lost too.
  const { acknowledged, readBack } = assessDurability(history);
  if (readBack < acknowledged) {
    if (history.operations.some(({ kind }) => kind === "delete"))
      all.lostDeletes ??= { value: 0, unit: "count" };
    for (const name of ["lost", "lostDeletes", "lostIncrements", "lostUpdates"]) {
      const { value = 0 } = all[name] ?? {};
      all[name] &&= { ...all[name], lower: value, upper: value + acknowledged - readBack };
    }
  }
  boundServedShares(all, history, faults, unsent);
  for (const [tenant, own] of unsentByTenant) {
    if (own.notSent) all[`${tenant}.requestsNotSent`] = { value: own.notSent, unit: "count" };
    boundServedShares(all, history, faults, own, tenant);
  }
  const measures = withRegionNames(all, assembled);
  return { measures, outages, facts: { ...facts, ...(leadership && { leadership }) } };
}
