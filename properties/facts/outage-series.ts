/** Separates the outages of one group of clients, for both their summary and their incidents. */

import type { History } from "../../sim/client/history.ts";
import { minOutage, type Outage, type Outages } from "../../sim/client/outage.ts";
import { groupBy } from "../group-by.ts";
import type { IncidentScope, OutageFacts } from "./incident.ts";
import { type Period, spanPeriods } from "./incident-periods.ts";
import { overlaps } from "./local-outage.ts";
import { minExcess } from "./possible-outage.ts";

export interface ScopedOutage {
  readonly scope: IncidentScope;
  readonly outage: OutageFacts;
  /** There are several if the entry stands for the outages beyond `maxListed`. */
  readonly periods: readonly Period[];
}

const maxListed = 20;

/** Returns them longest first. A brief pause next to a long outage may be only a few unlucky writes. */
export function separateOutages(
  { scopes }: History,
  longest: Outage,
  all: readonly Outage[],
  shortest: number,
) {
  const separate = [longest];
  for (const outage of all.toSorted((one, other) => other.length - one.length)) {
    if (outage.length < Math.max(shortest, Math.min(minExcess, longest.length / 2))) break;
    if (!separate.some((each) => overlaps(each, outage))) separate.push(outage);
  }
  const groups: Outage[][] = [];
  for (const outage of separate.toSorted((one, other) => one.from - other.from)) {
    const last = groups.at(-1)?.at(-1);
    if (last && isRelapse(last, outage, scopes?.faults)) groups.at(-1)!.push(outage);
    else groups.push([outage]);
  }
  return groups
    .map((group) => ({
      outage: separate.find((each) => group.includes(each))!,
      extent: group.length > 1 && { intermittent: spanPeriods(group) },
    }))
    .sort((one, other) => separate.indexOf(one.outage) - separate.indexOf(other.outage));
}

/** Separates the outages of each minority side. If there are several sides, each names its zones. */
export function separateSides(history: History, all: Outages["allMinority"], shortest: number) {
  const kept: (Outage & { places: string[] })[] = [];
  for (const outage of all.toSorted((one, other) => other.length - one.length)) {
    if (outage.length < Math.max(shortest, Math.min(minExcess, (kept[0]?.length ?? 0) / 2))) break;
    const zones = [...outage.clients].flatMap(
      (it) => history.scopes?.clientPlaces?.get(it)?.zone ?? [],
    );
    if (!kept.some((it) => overlaps(it, outage) && zones.every((zone) => it.places.includes(zone))))
      kept.push({ ...outage, places: [...new Set(zones)] });
  }
  const sides = [...groupBy(kept, ({ places }) => places.join()).values()];
  return sides.map((own) => ({
    own: separateOutages(history, own[0]!, own, shortest),
    scope: {
      access: "write",
      side: "minority",
      ...(sides[1] && { places: own[0]!.places }),
    } as const,
  }));
}

/** A database that serves a burst of writes and stalls again, without a new fault, has not recovered. */
const isRelapse = (last: Outage, next: Outage, faults: readonly Period[] = []): boolean =>
  next.from - last.until < minExcess &&
  faults.some(({ from }) => from < last.until) &&
  !faults.some(({ from }) => from >= last.until && from <= next.from + minOutage);

/** Returns the first outage with the count and the total of all. */
export function summarizeSeries(outages: readonly OutageFacts[]): OutageFacts {
  if (outages.length === 1) return outages[0]!;
  const total = outages.reduce((sum, { from, until }) => sum + until - from, 0);
  const isLowerBound = outages.some(
    (each) => each.isUnfinished || each.isLowerBound || each.intermittent,
  );
  const series = { count: outages.length, total, ...(isLowerBound && { isLowerBound }) };
  return { ...outages[0]!, series };
}

export function scopeOutages(
  outages: readonly OutageFacts[],
  scope: IncidentScope,
): ScopedOutage[] {
  const listed = outages.map((outage) => ({
    scope,
    outage,
    periods: [outage.intermittent ?? outage],
  }));
  const periods = listed.slice(maxListed).flatMap((each) => each.periods);
  if (periods.length < 2) return listed;
  const outage = {
    ...spanPeriods(periods),
    series: summarizeSeries(outages.slice(maxListed)).series!,
  };
  return [...listed.slice(0, maxListed), { scope, outage, periods }];
}
