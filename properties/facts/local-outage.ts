/** Finds an outage of one zone's or Region's clients, which the writes of other clients hide. */

import type { History, Operation } from "../../sim/client/history.ts";
import {
  coversOutage,
  findOutages,
  isOnMinoritySide,
  listWriteRequests,
  minOutage,
  type Outage,
} from "../../sim/client/outage.ts";
import { classifyFailure } from "../../sim/client/request-classes.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { OutageFacts } from "./incident.ts";
import type { Period } from "./incident-periods.ts";
import { minExcess } from "./possible-outage.ts";

/** Fewer attempts can be lost by chance. */
const minAttempts = 3;

const exceeds = (outage: Outage, overall: Outage): boolean =>
  outage.length - overall.length >= minExcess && !coversOutage(overall, outage);

/** Returns the outages of each Region's and each zone's clients, longest first. */
export const listPlaceOutages = (history: History, end: SimTime) =>
  (["region", "zone"] as const)
    .flatMap((kind) => (history.scopes?.faults?.length ? listOutages(history, end, kind) : []))
    .sort((one, other) => other.outage.length - one.outage.length);

type PlaceOutages = ReturnType<typeof listOutages>;

/** Keeps those that no wider outage explains. Places that were down at the same time share one. */
export function separateLocalOutages(all: PlaceOutages, findOverall: (during: Outage) => Outage) {
  const local = all.filter(({ outage }) => exceeds(outage, findOverall(outage)));
  const separate: NonNullable<ReturnType<typeof findLocalOutage>>[] = [];
  for (const { kind, name, outage, writes } of local) {
    const covers = (other: Outage) => overlaps(other, outage) && coversOutage(other, outage);
    const regions = local.filter((each) => each.kind === "region" && covers(each.outage));
    if (kind === "zone" && regions.some((each) => each.writes.includes(writes[0]!))) continue;
    const same = separate.find(
      ({ places, outage: { from, until } }) =>
        places.kind === kind &&
        Math.max(Math.abs(from - outage.from), Math.abs(until - outage.until)) < minExcess,
    );
    if (same) same.places.names = [...same.places.names, name].sort((a, b) => (a < b ? -1 : 1));
    else separate.push({ outage, writes, places: { kind, names: [name] } });
  }
  return separate;
}

/** Returns the longest such outage, if it is clearly longer than `overall`, the outage of all clients. */
export function findLocalOutage(all: PlaceOutages, overall: Outage) {
  const [region, zone] = (["region", "zone"] as const).map((kind) => {
    const candidates = all.filter(
      (each) => each.kind === kind && each.isLongest && exceeds(each.outage, overall),
    );
    const [longest] = candidates;
    if (longest === undefined) return undefined;
    const { outage, writes } = longest;
    const names = candidates
      .filter((each) => overlaps(each.outage, outage))
      .map(({ name }) => name);
    return {
      outage,
      writes,
      places: { kind, names: names.sort((one, other) => (one < other ? -1 : 1)) },
    };
  });
  return region && (!zone || coversOutage(region.outage, zone.outage)) ? region : zone;
}

/** While one zone's writes fail, each pause between the other zones' writes looks like an outage. */
export const isPauseWithin = ({ from, until, phases }: OutageFacts, local: OutageFacts): boolean =>
  !phases && from >= local.from && until <= local.until && until - from < minExcess;

export const overlaps = (one: Period, other: Period): boolean =>
  one.from < other.until && other.from < one.until;

/** If most attempts were throttled or rejected, only those that failed or waited show an outage. */
function countEvidence(attempts: readonly Operation[]): number {
  const admitted = attempts.filter((each) => {
    const cause = classifyFailure(each)?.cause;
    return cause !== "throttled" && cause !== "rejected";
  });
  if (2 * admitted.length >= attempts.length) return attempts.length;
  return admitted.filter(
    (each) =>
      classifyFailure(each)?.cause === "failed" || each.completed! - each.invoked >= minOutage,
  ).length;
}

function listOutages(history: History, end: SimTime, kind: "region" | "zone") {
  const scopes = history.scopes!;
  const groups = new Map<string, Operation[]>();
  for (const write of listWriteRequests(history, scopes.startsWrite)) {
    const name = scopes.clientPlaces?.get(write.process)?.[kind];
    if (name !== undefined && !groups.get(name)?.push(write)) groups.set(name, [write]);
  }
  if (groups.size < 2) return [];
  return [...groups].flatMap(([name, writes]) => {
    const { table, all } = findOutages({ ...history, operations: writes }, 0 as SimTime, end);
    return all.flatMap((outage) => {
      if (outage.length < minExcess) return [];
      const attempts = writes.filter(
        (each) =>
          each.invoked >= outage.from &&
          each.invoked < outage.until &&
          !isOnMinoritySide(scopes, each),
      );
      const followsFault = scopes.faults!.some(({ from }) => from < outage.until);
      if (!followsFault || countEvidence(attempts) < minAttempts) return [];
      return [{ kind, name, outage, writes, isLongest: outage === table }];
    });
  });
}
