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

/** Returns the longest such outage, if it is clearly longer than `overall`, the outage of all clients. */
export function findLocalOutage(history: History, end: SimTime, overall: Outage) {
  if (!history.scopes?.faults?.length) return undefined;
  const [region, zone] = (["region", "zone"] as const).map((kind) => {
    const candidates = listOutages(history, end, kind)
      .filter(
        ({ outage }) =>
          outage.length - overall.length >= minExcess && !coversOutage(overall, outage),
      )
      .sort((one, other) => other.outage.length - one.outage.length);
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
    const outage = findOutages({ ...history, operations: writes }, 0 as SimTime, end).table;
    const attempts = writes.filter(
      (each) =>
        each.invoked >= outage.from &&
        each.invoked < outage.until &&
        !isOnMinoritySide(scopes, each),
    );
    const followsFault = scopes.faults!.some(({ from }) => from < outage.until);
    return followsFault && countEvidence(attempts) >= minAttempts ? [{ name, outage, writes }] : [];
  });
}
