/** The scorecard's cells about outages. Each side of a network partition has its own columns. */

import { getLength } from "../../sim/client/outage.ts";
import { minOutage } from "../../sim/client/outage-attempts.ts";
import { countText, lengthText } from "../../sim/parts/text/number-text.ts";
import { describePlaces } from "../facts/place-names.ts";
import { formatShare } from "../facts/small-samples.ts";
import { overlaps } from "../history-analysis/periods.ts";
import { type Bounds, formatBounds } from "../metrics/bounds.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { describeOutages, getOutageBounds } from "./fact-text.ts";
import { capitalize } from "./findings.ts";
import type { ScorecardCell, ScorecardColumn } from "./scorecard.ts";

type Column = ScorecardColumn<MeasuredCase>;

/** An outage has no upper bound if no later write showed that it had ended. */
export const formatOutageBounds = (bounds: Bounds): string =>
  Number.isFinite(bounds.upper)
    ? formatBounds(bounds, lengthText)
    : `unfinished after ${lengthText(bounds.lower)}`;

/** For example, "1.92 s", "301 ms to 2.18 s with rollback" or "None seen". */
export function formatOutageCell(outage: OutageFacts | undefined): ScorecardCell {
  if (outage === undefined) return { tone: "good", text: "None seen" };
  const { places, partitions, isPartial, hasRolledBackWrites, series } = outage;
  const words = [
    formatOutageBounds(getOutageBounds(outage)),
    hasRolledBackWrites && "with rollback",
    places && `in ${describePlaces(places)}`,
    (partitions || isPartial) && "for some keys",
    series && `(longest of ${countText(series.count)})`,
  ];
  return { tone: "degraded", text: capitalize(words.filter(Boolean).join(" ")) };
}

const findLongest = <Outage extends OutageFacts>(outages: readonly (Outage | undefined)[]) =>
  outages
    .filter((each) => each !== undefined)
    .sort((one, other) => getLength(other) - getLength(one))[0];

export const findLongestOutage = ({ outage, localOutage, minorityOutage }: CaseFacts) =>
  findLongest([outage, localOutage, minorityOutage]);

/** Unlike the metric `longestOutage`, it includes a minority side. */
export function describeOutageCell(result: MeasuredCase): ScorecardCell | undefined {
  const { facts } = result;
  const { writes, endsInOutage, possibleOutage = 0, minorityOutage } = facts;
  const longest = findLongestOutage(facts);
  if (longest === undefined) {
    if (writes.acknowledged === 0) return undefined;
    return describeNoOutage(endsInOutage ? Infinity : possibleOutage);
  }
  const cell = formatOutageCell(longest);
  const side = longest === minorityOutage && !longest.places ? " on the minority side" : "";
  const isOtherOpen = endsInOutage && Number.isFinite(getOutageBounds(longest).upper);
  const text = `${cell.text}${side}${isOtherOpen ? ", and one unfinished" : ""}`;
  const explanation = describeOutages(facts)!;
  const isPlain = explanation === `writes unavailable for ${text}`;
  return { ...cell, text, ...(!isPlain && { explanation }) };
}

/** @param upper the length of an outage that the requests neither show nor rule out */
function describeNoOutage(upper: number): ScorecardCell {
  const cell = formatOutageCell(undefined);
  if (upper < minOutage) return cell;
  const explanation = Number.isFinite(upper)
    ? `the requests do not rule out an outage of up to ${lengthText(upper)}`
    : "the requests do not rule out an outage at the end of the workload";
  return { ...cell, tone: "unknown", explanation };
}

export const outageColumn: Column = { heading: "Write outage", describe: describeOutageCell };

const listSides = (result: MeasuredCase) => result.facts.sides ?? [];

const hasMajority = (result: MeasuredCase): boolean =>
  listSides(result).some(({ position }) => position === "majority");

const nameByPlace = ({ places }: SideFacts): string => ` in ${describePlaces(places)}`;

const nameByPosition = (side: SideFacts): string =>
  side.position === "majority" || side.position === "minority"
    ? `, ${side.position} side`
    : nameByPlace(side);

/**
 * Lists the words that follow a column's subject, such as ", majority side". All cases share the
 * columns, so the sides are named by their places unless every case had a majority.
 */
function listSideNames(cases: readonly MeasuredCase[]): readonly string[] {
  const divided = cases.filter((each) => listSides(each).length > 0);
  const names = divided
    .flatMap(listSides)
    .map(divided.every(hasMajority) ? nameByPosition : nameByPlace);
  return [...new Set(names)].sort((one, other) => (one < other ? -1 : 1));
}

/** Says where the majority was, if all cases agree. */
export function locateSides(cases: readonly MeasuredCase[]): readonly string[] {
  const sides = cases.flatMap(listSides).filter(({ position }) => position === "majority");
  const [place, other] = new Set(sides.map(({ places }) => describePlaces(places)));
  return place && !other ? [`The majority side was ${place}.`] : [];
}

const createSideColumn = (
  subject: string,
  name: string,
  describe: (sides: readonly SideFacts[], facts: CaseFacts) => ScorecardCell | undefined,
): Column => ({
  heading: subject + name,
  describe: (result) =>
    describe(
      listSides(result).filter((it) => [nameByPlace(it), nameByPosition(it)].includes(name)),
      result.facts,
    ),
});

function describeSideOutage(sides: readonly SideFacts[]): ScorecardCell | undefined {
  const longest = findLongest(sides.map(({ outage }) => outage));
  if (longest === undefined)
    return sides.some(({ writes }) => writes.sent > 0)
      ? describeNoOutage(Math.max(...sides.map(({ possibleOutage: it = 0 }) => it ?? Infinity)))
      : undefined;
  const { places, ...outage } = longest;
  const own = sides.find((side) => side.outage === longest)!;
  const isWholeSide = own.places.names.every((name) => places?.names.includes(name));
  return formatOutageCell(isWholeSide ? outage : longest);
}

/** True if the columns of the sides show the case's longest outage. */
function isCoveredBySides(result: MeasuredCase): boolean {
  const [sides, longest] = [listSides(result), findLongestOutage(result.facts)];
  return (
    sides.length > 0 &&
    (!longest || sides.some(({ outage }) => outage && overlaps(outage, longest)))
  );
}

/** The column for all clients has only what the columns of the sides leave out. */
export function listOutageColumns(cases: readonly MeasuredCase[]): readonly Column[] {
  const overall: Column = cases.some(isCoveredBySides)
    ? {
        ...outageColumn,
        describe: (it) => (isCoveredBySides(it) ? undefined : describeOutageCell(it)),
      }
    : outageColumn;
  return [
    ...(cases.some(overall.describe) ? [overall] : []),
    ...listSideNames(cases).map((it) => createSideColumn("Write outage", it, describeSideOutage)),
  ];
}

/** Without this qualification, "Not served" means that a request was never served. */
export const sideSubject = "Not served while partitioned";

/**
 * The share of a side's requests that was not served before the network partition healed. They need
 * not have failed, because some clients wait.
 */
export function createUnservedColumn(name: string, access?: "reads" | "writes"): Column {
  const subject = access ? `${capitalize(access)} not served` : sideSubject;
  return createSideColumn(subject, name, (sides, { smallSamples }) => {
    const counts = sides.flatMap((side) => (access ? side[access] : [side.reads, side.writes]));
    const sum = (field: "sent" | "served") => counts.reduce((total, it) => total + it[field], 0);
    if (sum("sent") === 0) return undefined;
    const isServed = sum("served") === sum("sent");
    const text = isServed
      ? "None"
      : formatShare(1 - sum("served") / sum("sent"), smallSamples && sum("sent"));
    const total = `of ${countText(sum("sent"))}`;
    const detail = `${text.endsWith(total) ? "" : `${total} `}while partitioned`;
    // As a default column, it only divides the problem that the other columns show.
    return { ...(access && { tone: isServed ? "good" : "degraded" }), text, detail };
  });
}

export const listUnservedColumns = (cases: readonly MeasuredCase[]): readonly Column[] =>
  listSideNames(cases).map((name) => createUnservedColumn(name));
