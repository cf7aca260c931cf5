/** Finds the latencies whose median over all clients describes none of their zones. */

import { type History, isStrong, isWrite, type Operation } from "../../sim/client/history.ts";
import { isServed, mayWrite } from "../../sim/client/request-classes.ts";
import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import { iterateRequests } from "../metrics/availability.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { ZoneLatencies } from "../results/zone-facts.ts";

/** The lower quartile of one zone must exceed the upper quartile of another by both of these. */
const wideGap = { factor: 1.25, length: 10_000 };
const minRequests = 5;

function getMetricPrefix(request: Operation): string | undefined {
  const { kind } = request;
  if (kind === "get") return isStrong(request) ? "strongRead" : "eventualRead";
  if (kind === "query" || kind === "scan") return kind;
  if (isWrite(request)) return "write";
  return mayWrite(request) ? "transactWrite" : undefined;
}

/** Quartiles ignore a fault that delays about half of each zone's requests, and so any median. */
function differWidely(all: readonly CountedValues[]): boolean {
  const samples = all.filter(({ size }) => size >= minRequests);
  const fast = Math.min(...samples.map((each) => each.quantile(0.75)));
  const limit = Math.max(fast * wideGap.factor, fast + wideGap.length);
  return samples.some((each) => each.quantile(0.25) >= limit);
}

export function summarizeZoneLatencies({ operations, scopes }: History) {
  const { clientPlaces = new Map<string, never>() } = scopes ?? {};
  const regions = new Set(Array.from(clientPlaces.values(), ({ region }) => region));
  const kind = regions.size > 1 ? "region" : "zone";
  const byPrefix = new Map<string, Map<string, CountedValues>>();
  for (const { first, last } of iterateRequests(listWorkloadOperations(operations))) {
    const [prefix, place] = [getMetricPrefix(last), clientPlaces.get(last.process)?.[kind]];
    if (prefix === undefined || place === undefined || !isServed(last)) continue;
    if (!byPrefix.has(prefix)) byPrefix.set(prefix, new Map());
    const byPlace = byPrefix.get(prefix)!;
    if (!byPlace.has(place)) byPlace.set(place, new CountedValues());
    byPlace.get(place)!.add(last.completed! - first.invoked);
  }
  const zoneLatencies = [...byPrefix]
    .filter(([, byPlace]) => differWidely([...byPlace.values()]))
    .sort(([one], [other]) => (one < other ? 1 : -1))
    .map(
      ([prefix, byPlace]): ZoneLatencies => ({
        metric: `${prefix}LatencyP50`,
        kind,
        medians: Object.fromEntries(Array.from(byPlace, ([it, own]) => [it, own.quantile(0.5)])),
      }),
    );
  return zoneLatencies.length > 0 ? { zoneLatencies } : {};
}
