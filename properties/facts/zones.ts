/** Finds the client zones whose outage or throttling lasted until the repair of a fault. */

import type { History, Operation, OutageScopes } from "../../sim/client/history.ts";
import { Gaps, getLength } from "../../sim/client/outage.ts";
import { minOutage, slowWait } from "../../sim/client/outage-attempts.ts";
import { classifyFailure, isServed, mayWrite } from "../../sim/client/request-classes.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { overlaps, type Period } from "../history-analysis/periods.ts";
import { minSlowdown } from "../metrics/outage-list.ts";
import { quantile } from "../metrics/quantile.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { StaleRequest } from "../results/incident.ts";
import type { ZoneFacts } from "../results/zone-facts.ts";

/** In µs. A lower latency is not worth reporting, whatever the usual one. */
const notableLatency = 20_000;

/** Lists the periods from the start of a fault to the next repair in which no other fault starts. */
export function listFaultPeriods({ faults = [], loadEnds }: OutageScopes = {}): readonly Period[] {
  const end = loadEnds ?? 0;
  const lasting = faults.filter(({ from, until }) => from < Math.min(until, end));
  const starts = new Map<number, number>();
  for (const { from } of lasting.sort((one, other) => one.from - other.from))
    starts.set(
      lasting.reduce((first, { until }) => (until > from ? Math.min(first, until) : first), end),
      from,
    );
  return Array.from(starts, ([until, from]) => ({ from, until }));
}

/** A run with several fault periods has no single lasting state. */
export function summarizeZones(history: History, stale: readonly StaleRequest[]) {
  const workload = { from: 0, until: history.scopes?.loadEnds ?? 0 };
  const [period = workload, next] = listFaultPeriods(history.scopes);
  const zones = next ? [] : measureZones(history, period, stale);
  return zones.length > 0 ? { zones } : {};
}

export function measureZones(
  { operations, scopes = {} }: History,
  period: Period,
  stale: readonly StaleRequest[] = [],
): readonly ZoneFacts[] {
  const { clientPlaces, findClientStop, findClientRestart } = scopes;
  // Failovers have the first two thirds of the fault to finish.
  const late = { from: period.until - getLength(period) / 3, until: period.until };
  const all = listWorkloadOperations(operations);
  const isStopped = (client: string) =>
    (findClientStop?.(client, findClientRestart?.(client, late.from) ?? 0) ?? Infinity) <=
    late.from;
  const clients = groupBy([...(clientPlaces ?? [])], ([, { zone }]) => zone);
  const staleness = measureStaleness(all, stale, scopes);
  // A failed transaction does not show whether it would have written.
  const hasWrites = all.some((it) => mayWrite(it) && (it.kind !== "transaction" || isServed(it)));
  const byAccess = groupBy(all, (it) => (hasWrites && mayWrite(it) ? "write" : "read"));
  const zones = [...byAccess].flatMap(([access, attempts]) => {
    const byZone = groupBy(attempts, ({ process }) => clientPlaces?.get(process)?.zone);
    const outages = findLateOutages({ operations: all, scopes }, period, late, access);
    const running = [...clients].filter(([, own]) => !own.every(([client]) => isStopped(client)));
    // A rare type of request may have come only from clients that the fault stopped.
    const isUntested = running.every(([zone]) => !byZone.has(zone));
    return [...clients].flatMap(([zone, own]): ZoneFacts[] => {
      if (!byZone.has(zone) && !isUntested) return [];
      const [{ region }, age] = [own[0]![1], access === "read" && staleness.get(zone)];
      const state = running.some(([name]) => name === zone)
        ? findState(byZone.get(zone) ?? [], outages, period, late)
        : ({ state: "clients-down" } as const);
      return [
        { zone, ...(region && { region }), access, ...state, ...(age && { staleness: age }) },
      ];
    });
  });
  return markCutOff(zones, scopes, late).sort((one, other) =>
    `${one.zone} ${one.access}` < `${other.zone} ${other.access}` ? -1 : 1,
  );
}

const getWait = ({ invoked, completed }: Operation): number => (completed ?? Infinity) - invoked;

const findMedianWait = (attempts: readonly Operation[]): number =>
  quantile(
    new Float64Array(attempts.map(getWait)).sort((one, other) => one - other),
    0.5,
  );

/**
 * Returns the attempts that no recovery followed, and the length of each late attempt's outage. That
 * of a failed attempt is infinite, so that it counts whatever the usual latency.
 */
function findLateOutages(
  history: History,
  { from, until }: Period,
  late: Period,
  access: ZoneFacts["access"],
) {
  const [lengths, unrecovered] = [new Map<Operation, number>(), new Set<Operation>()];
  const isHealthy = (it: Operation) => it.outcome === "ok" && getWait(it) < slowWait;
  if (!history.scopes?.rolledBack && history.operations.every(isHealthy))
    return { lengths, unrecovered };
  // The repair itself can rescue or fail an attempt that was sent just before it.
  const operations = history.operations.filter(
    (it) => it.invoked + Math.min(getWait(it), slowWait) <= until,
  );
  const gaps = new Gaps({ ...history, operations }, from, until, access);
  const { stalls, troubles } = gaps.findOutages();
  for (const stall of stalls.toReversed())
    for (const { operation, provenUntil, hasFailed } of stall.troubled)
      if (provenUntil > late.from && getLength(stall) >= minOutage)
        lengths.set(operation, hasFailed ? Infinity : getLength(stall));
  for (const { extent, attempts } of troubles)
    if (extent.until > until) for (const { operation } of attempts) unrecovered.add(operation);
  return { lengths, unrecovered };
}

function isUnserved(attempt: Operation): boolean {
  const cause = classifyFailure(attempt)?.cause;
  return cause === "failed" || cause === "throttled";
}

function findState(
  attempts: readonly Operation[],
  { lengths, unrecovered }: ReturnType<typeof findLateOutages>,
  { from }: Period,
  late: Period,
): Pick<ZoneFacts, "state" | "share" | "latency"> {
  let usual: number | undefined;
  const getUsual = () =>
    (usual ??= findMedianWait(
      attempts.filter((it) => it.completed! < (from || late.from) && isServed(it)),
    ));
  const isInOutage = (it: Operation) =>
    lengths.has(it) && lengths.get(it)! >= minSlowdown * getUsual();
  const sent = attempts.filter(({ invoked }) => invoked >= late.from && invoked < late.until);
  const served = sent.filter(
    (it) => it.completed! <= late.until && isServed(it) && !isInOutage(it),
  );
  // A worker that waits for a response sends nothing, so its attempt may be an earlier one.
  if (served.length === 0 && attempts.some(isInOutage)) return { state: "unavailable", share: 1 };

  const isAffected = (own: readonly Operation[]) => isUnserved(own.at(-1)!) || own.some(isInOutage);
  // Only a zone with an affected attempt needs its attempts grouped into requests.
  const suspects = sent.some((it) => isUnserved(it) || isInOutage(it)) ? sent : [];
  const requests = [...groupBy(suspects, (it) => it.retryOf ?? it.request).values()].filter(
    (own) => own[0]!.invoked <= late.until - slowWait,
  );
  const affected = requests.filter(isAffected);
  // Throttling and scattered failures are no outage, but they count if they recur.
  if (affected.length > 1 || affected[0]?.some(isInOutage))
    return { state: "unavailable", share: affected.length / requests.length };
  if (served.length === 0 || attempts.some((it) => unrecovered.has(it)))
    return { state: "unknown" };
  const longest = served.reduce((max, it) => Math.max(max, getWait(it)), 0);
  const isSlow =
    longest >= notableLatency &&
    getUsual() > 0 &&
    findMedianWait(served) >= Math.max(notableLatency, minSlowdown * getUsual());
  return { state: "available", ...(isSlow && { latency: longest }) };
}

/**
 * The side with the majority of the nodes is expected to continue. With replicas in each zone, the
 * side with most zones can do so instead. If neither has clients, any one side can.
 */
function markCutOff(
  zones: ZoneFacts[],
  { isolatedSides = [], clientPlaces }: OutageScopes,
  late: Period,
): ZoneFacts[] {
  const isolated = isolatedSides.filter((side) => overlaps(side, late));
  const running = zones.filter(({ state }) => state !== "clients-down");
  const sides = groupBy(running, ({ zone }) =>
    isolated.findIndex(({ clients }) =>
      [...clients].some((it) => clientPlaces?.get(it)?.zone === zone),
    ),
  );
  const majority = sides.get(-1);
  const rank = (side: readonly ZoneFacts[]) =>
    side.reduce((sum, { state }) => sum + (state === "unavailable" ? 1 : 0), 0) / side.length;
  const [connected] = [majority ?? [], ...sides.values()]
    .filter((it) => (majority ? it === majority || 2 * it.length > running.length : it.length > 0))
    .sort((one, other) => rank(one) - rank(other));
  return zones.map((each) =>
    running.includes(each) && !connected!.includes(each) ? { ...each, isCutOff: true } : each,
  );
}

/** Returns the greatest age of a missed write, by the zone of the reader. */
function measureStaleness(
  attempts: readonly Operation[],
  stale: readonly StaleRequest[],
  { clientPlaces }: OutageScopes,
) {
  const ages = new Map<string | undefined, number>();
  const byId = new Map<number | undefined, Operation | undefined>();
  for (const { request, missed } of stale) byId.set(request, undefined).set(missed, undefined);
  for (const each of attempts) if (byId.has(each.request)) byId.set(each.request, each);
  for (const { request, missed, from } of stale) {
    const zone = clientPlaces?.get(byId.get(request)?.process ?? "")?.zone;
    ages.set(zone, Math.max(ages.get(zone) ?? 0, from - (byId.get(missed)?.completed ?? from)));
  }
  return ages;
}
