/** A matrix cell for the terminal: the write outage, and a few words for each other finding. */

import { getLength } from "../../sim/client/outage.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import { getZoneName, nameZones } from "../facts/place-names.ts";
import { formatOutageCell } from "../outcome/availability-cells.ts";
import { formatCapLabel } from "../outcome/cap.ts";
import { countFailures } from "../outcome/fact-text.ts";
import { lowerFirst } from "../outcome/findings.ts";
import { listUnserved } from "../outcome/unserved-text.ts";
import type { OutageFacts } from "../results/incident.ts";
import { findMax, staleReplica } from "./cell-summary.ts";
import type { MatrixCell, ZoneImpact } from "./matrix-types.ts";

const listRunning = ({ impact }: MatrixCell, access?: ZoneImpact["access"]) =>
  (impact?.clients ?? []).filter(
    (it) => it.state !== "clients-down" && it.access === (access ?? it.access),
  );

export const listCutOff = (cell: MatrixCell): readonly ZoneImpact[] =>
  listRunning(cell).filter(({ zone }) =>
    cell.facts?.zones?.some((each) => each.isCutOff && getZoneName(each) === zone),
  );

/** True if the run served no client that was cut off. Its cell names any label other than CP. */
export const stopsMinority = (cell: MatrixCell): boolean =>
  cell.cap !== undefined && listCutOff(cell).every(({ share }) => share === 1);

/** Lists lost data and wrong results. These are never shortened. */
export function listDamage({
  scorecard: { lost, consistency } = {},
  impact,
}: MatrixCell): readonly string[] {
  return [
    lost?.tone === "bad"
      ? lowerFirst(lost.text)
      : impact?.lost
        ? `${countOf(impact.lost, "write")} lost`
        : [],
    consistency?.tone === "bad" ? lowerFirst(consistency.text) : [],
  ].flat();
}

const verdictTexts = { holds: "", broken: "check failed", unknown: "check unknown" };

/**
 * `omitted` is the outage that the text leaves to a note. A page adds it, because it decides the color.
 *
 * @param omitsMinority a note says that the zones that were cut off were unavailable
 * @param healthy the column's cell without faults
 */
export function abbreviateCell(
  cell: MatrixCell,
  omitsMinority: boolean,
  healthy?: MatrixCell,
): { readonly text: string; readonly omitted?: string } {
  const { facts, cap, summary, verdict, effects = [] } = cell;
  const join = (parts: readonly (string | false | undefined)[]) =>
    [...new Set([...parts, verdictTexts[verdict]])].filter(Boolean).join("; ");
  // An outage that also occurs without faults does not end with the fault, as the summary explains.
  const isAlwaysBlocked = healthy && listRunning(healthy).some(({ share }) => share);
  if (facts === undefined || listRunning(cell).length === 0 || isAlwaysBlocked)
    return { text: join([...summary.split("; "), ...listDamage(cell)]) };
  const omitted = omitsMinority ? listCutOff(cell) : [];
  const [readers, writers] = [listRunning(cell, "read"), listRunning(cell, "write")];
  const writes = describeWrites(cell, omitted);
  const blocked = readers.filter((each) => each.share && !omitted.includes(each));
  const reads =
    blocked.length > 0
      ? `${blocked.every(({ share }) => share === 1) ? "" : "some "}reads unavailable${nameZones(blocked, readers)}`
      : facts.readOutage &&
        (omitted.length === 0 || findMax(readers, "recovery") > 0) &&
        "read outage";
  const { requests } = facts;
  const isThrottled = countFailures(requests, "throttled") > 0 || !!requests?.throttledAttempts;
  const unserved = listUnserved(requests).find(({ members }) => members[0]!.cause === "failed");
  const interruption = unserved
    ? `some requests ${unserved.word}`
    : requests?.isDelayedByFault && `waits up to ${lengthText(requests.longestWait)}`;
  // A replica's lag does not matter to clients while no write succeeds.
  const isStopped = writers.length > 0 && writers.every(({ share }) => share === 1);
  const text = join([
    writes || describeNoOutage(cell),
    ...listDamage(cell),
    reads,
    isThrottled && "throttling",
    !writes && !reads && interruption,
    ...effects.filter((each) => !(isStopped && each === staleReplica)),
    cap && (omitted.length === 0 || cap.text !== "CP") && formatCapLabel(cap.text),
  ]);
  const stopped = writers.filter(({ share }) => share);
  const isStated =
    stopped.length > 0 &&
    (stopped.length === writers.length || stopped.some((it) => !omitted.includes(it)));
  const place = nameZones(omitted, listRunning(cell));
  return omitted.length === 0 || isStated
    ? { text }
    : { text, omitted: `until the fault ends${place}` };
}

function describeNoOutage(cell: MatrixCell): string {
  const writers = listRunning(cell, "write");
  if (writers.length === 0) return "no writes";
  if (writers.some(({ state }) => state === "unknown")) return "unknown";
  if (listRunning(cell).length < cell.impact!.clients.length) return "none for other clients";
  return cell.impact!.hadFailover ? "none seen in the failover" : "none seen";
}

/** Returns an empty text if there was no write outage. */
function describeWrites(cell: MatrixCell, omitted: readonly ZoneImpact[]): string {
  const { outage, localOutage, minorityOutage } = cell.facts!;
  const writers = listRunning(cell, "write");
  const blocked = writers.filter(({ share }) => share);
  if (blocked.length === 0) return formatLongest([outage, localOutage, minorityOutage]);
  const place = nameZones(blocked, writers);
  const recovery = findMax(writers, "recovery");
  const cutOff = listCutOff(cell);
  // Otherwise, the run's longest outage is that of the blocked clients.
  const isOnlyMinority = minorityOutage && blocked.every((each) => cutOff.includes(each));
  const others = isOnlyMinority
    ? formatLongest([outage, localOutage])
    : recovery > 0 && `up to ${lengthText(recovery)}`;
  if (place && blocked.every((each) => omitted.includes(each))) return others || `only${place}`;
  const extent = blocked.every(({ share }) => share === 1) ? "" : "partial ";
  return `${extent}until the fault ends${place}${others ? `; elsewhere ${others}` : ""}`;
}

function formatLongest(outages: readonly (OutageFacts | undefined)[]): string {
  const [longest] = outages
    .filter((each) => each !== undefined)
    .sort((one, other) => getLength(other) - getLength(one));
  if (longest === undefined) return "";
  const { series, ...single } = longest;
  return (
    lowerFirst(formatOutageCell(single).text) + (series || single.intermittent ? ", recurring" : "")
  );
}
