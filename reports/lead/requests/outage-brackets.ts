/** The brackets that mark the outages above a row of requests. */

import { describePlaces } from "../../../properties/facts/place-names.ts";
import { classifyCap } from "../../../properties/outcome/cap.ts";
import { formatOutageLength } from "../../../properties/outcome/fact-text.ts";
import type { NetworkSide } from "../../../properties/results/client-impact.ts";
import type { Incident, OutageFacts } from "../../../properties/results/incident.ts";
import { getLength } from "../../../sim/client/outage.ts";
import { lengthText } from "../../../sim/parts/text/number-text.ts";
import type { CaseView } from "../../viewer/case-view.ts";
import type { Interval, Span } from "../../viewer/chart.ts";
import { type RequestFilter, selectRequests } from "../../viewer/request-rows.ts";
import { requestFlags } from "../../viewer/request-table.ts";
import { getSideFacts } from "./sides.ts";

type Access = "read" | "write";

type Outage = Pick<Incident, "scope" | "outage">;

export function buildOutageBrackets(
  view: CaseView,
  access: Access,
  side?: NetworkSide,
): Interval[] {
  const { facts } = view.recording.result;
  const { incidents, outage: longest } = facts;
  // Without incidents, only the longest outage is known.
  const outages: readonly Outage[] =
    incidents?.filter(({ outage }) => !outage?.series) ??
    (longest ? [{ scope: {}, outage: longest }] : []);
  return outages.flatMap(({ scope, outage }) => {
    if (!outage || (scope.access ?? "write") !== access) return [];
    if (side && !affectsSide({ scope, outage }, side)) return [];
    if (side && outage.isOneSide && !scope.places && getSideFacts(view, side)?.outage === undefined)
      return [];
    const limits = [
      outage.places && !(side && scope.side) && `from ${describePlaces(outage.places)}`,
      (outage.partitions || outage.isPartial) && `${access === "read" ? "of" : "to"} some keys`,
      !side && scope.side && "on the minority side",
      outage.isOneSide && "on one side",
    ].filter(Boolean);
    const { from, until, text } =
      limits.length > 0
        ? { ...outage, text: `${limits.join(" ")} for ${formatOutageLength(outage)}` }
        : fitToRow(view, { access, ...(side && { clients: side.clients }) }, outage);
    const label = `${outage.hasRolledBackWrites ? "writes unavailable or rolled back" : `no ${access}s`} ${text}`;
    // The color is on what the system gave up, which is not an outage that the side recovered from.
    const hasRecovered = side && classifyCap(facts) && getSideFacts(view, side)?.isAvailable;
    return { from, until, label, tone: hasRecovered ? "soft" : "unknown" };
  });
}

function affectsSide({ scope, outage }: Required<Outage>, side: NetworkSide): boolean {
  const places = [...side.zones, ...(side.regions ?? [])];
  if (scope.places)
    return places.length === 0 || scope.places.some((place) => places.includes(place));
  const during = side.partitions.filter(
    ({ from, until }) => from < outage.until && outage.from < until,
  );
  if (during.length === 0 || outage.isOutsidePartition) return scope.side === undefined;
  return during.some(({ position }) => (position === "minority") === (scope.side === "minority"));
}

/**
 * An outage lasts as long as it does for the zone or the keys that it hit longest. Its bracket covers
 * only the time in which none of the row's requests was served, so its label gives both lengths.
 */
function fitToRow(view: CaseView, row: RequestFilter, outage: OutageFacts) {
  const { allRequests: table, recording } = view;
  const { failed, throttled, lost } = requestFlags;
  const unserved = failed | throttled | (outage.hasRolledBackWrites ? lost : 0);
  const pending = selectRequests(row, table, { from: 0, until: outage.until }).filter(
    (index) => table.end[index]! > outage.from || table.start[index]! >= outage.from,
  );
  const served = pending.filter(
    (index) => !(table.flags[index]! & unserved) && table.end[index]! < outage.until,
  );
  const times = [outage.from, ...served.map((index) => table.end[index]!), outage.until];
  const gap = times
    .sort((one, other) => one - other)
    .slice(1)
    .map((until, at): Span => ({ from: times[at]!, until }))
    .reduce((longest, each) => (getLength(each) > getLength(longest) ? each : longest));
  const [length, whole] = [lengthText(getLength(gap)), formatOutageLength(outage)];
  if (length === lengthText(getLength(outage))) return { ...gap, text: `for ${whole}` };
  const listZones = (indexes: readonly number[]) =>
    new Set(
      indexes.flatMap(
        (it) => recording.impact?.clientZones?.[table.clients[table.client[it]!]!] ?? [],
      ),
    );
  const names = [...listZones(pending).difference(listZones(served))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const scope =
    names.length > 0 ? `from ${describePlaces({ kind: "zone", names })}` : "for some keys";
  return { ...gap, text: `for ${length} (${whole} ${scope})` };
}
