/** The scorecard's cells that give each side of a network partition its own figure. */

import { getLength, minOutage } from "../../sim/client/outage.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { describePlaces } from "../facts/place-names.ts";
import { getCaseFacts } from "../facts/stored-facts.ts";
import { areClose, type Bounds, formatBounds } from "../metrics/bounds.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { describeOutages, getOutageBounds } from "./fact-text.ts";
import type { ScorecardCell } from "./scorecard.ts";

/** Unlike the metric `longestOutage`, it includes a minority side. */
export function describeOutageCell(result: MeasuredCase): ScorecardCell | undefined {
  const facts = getCaseFacts(result);
  const { outage, localOutage, minorityOutage, sides = [], possibleOutage = 0 } = facts;
  const longest = findLongest([outage, localOutage, minorityOutage]);
  if (sides.some((side) => side.outage)) return describeOutagesBySide(facts, longest);
  if (longest === undefined) return describeNoOutage(facts);
  // Another outage may have been longer than this one, although its lower bound is not.
  const { lower, upper } = getOutageBounds(longest);
  const bounds = { lower, upper: facts.endsInOutage ? Infinity : Math.max(upper, possibleOutage) };
  const explanation = describeOutages(facts)!;
  const isPlain =
    explanation === `writes unavailable for ${formatBounds({ lower, upper }, lengthText)}`;
  return {
    tone: "degraded",
    text: formatBounds(bounds, lengthText),
    brief: formatBriefly(bounds),
    ...(!isPlain && { detail: qualifyOutage(longest), explanation }),
  };
}

/** A cell has one figure. Its explanation has the others. */
function qualifyOutage({
  places,
  partitions,
  isPartial,
  hasRolledBackWrites,
  series,
}: OutageFacts) {
  const qualifiers = [
    places && `from ${describePlaces(places)}`,
    (partitions || isPartial) && "some keys",
    hasRolledBackWrites && "unavailable or rolled back",
    series && "longest of several",
  ];
  return qualifiers.filter(Boolean).join(", ") || "details";
}

const findLongest = (outages: readonly (OutageFacts | undefined)[]): OutageFacts | undefined =>
  outages
    .filter((each) => each !== undefined)
    .sort((one, other) => getLength(other) - getLength(one))[0];

const formatBriefly = (bounds: Bounds): string =>
  `${areClose(bounds) ? "" : "≥\u00a0"}${lengthText(bounds.lower)}`;

function describeNoOutage(facts: CaseFacts): ScorecardCell | undefined {
  const { writes, endsInOutage, possibleOutage = 0 } = facts;
  if (writes.acknowledged === 0) return undefined;
  if (endsInOutage) return { tone: "unknown", text: "Unknown" };
  if (possibleOutage < minOutage) return { tone: "good", text: "None" };
  const length = lengthText(possibleOutage);
  return { tone: "unknown", text: `At most ${length}`, brief: `≤\u00a0${length}` };
}

function describeOutagesBySide(facts: CaseFacts, longest?: OutageFacts): ScorecardCell {
  const outages = groupSides(facts)
    .filter(([, own]) => own.some(({ writes, outage }) => outage || writes.sent > 0))
    .map(([name, own]) => ({ name, own, outage: findLongest(own.map((side) => side.outage)) }));
  // A longer outage can lie outside the network partition.
  if (findLongest([...outages.map(({ outage }) => outage), longest]) === longest)
    outages.push({ name: "overall", own: [], outage: longest });
  const figures = outages.map(({ name, own, outage }) => ({
    name,
    text: outage ? formatBriefly(getOutageBounds(outage)) : formatPossibleOutage(own),
  }));
  return { ...joinFigures(figures), tone: "degraded", explanation: describeOutages(facts) };
}

function formatPossibleOutage(sides: readonly SideFacts[]): string {
  const upper = Math.max(0, ...sides.map(({ possibleOutage = 0 }) => possibleOutage ?? Infinity));
  if (upper === 0) return "none";
  return Number.isFinite(upper) ? `≤\u00a0${lengthText(upper)}` : "unknown";
}

/** The share of each side's requests that was served before the network partition healed. */
export function describeServedBySide(result: MeasuredCase): ScorecardCell | undefined {
  const figures = groupSides(getCaseFacts(result)).flatMap(([name, own]) => {
    const sum = (field: "sent" | "served") =>
      own.reduce((total, { reads, writes }) => total + reads[field] + writes[field], 0);
    return sum("sent") > 0 ? { name, text: shareText(sum("served") / sum("sent")) } : [];
  });
  return figures.length > 0 ? joinFigures(figures) : undefined;
}

function groupSides({ sides = [] }: CaseFacts) {
  const hasMajority = sides.some(({ position }) => position === "majority");
  const groups = groupBy(sides, ({ position, places }) =>
    hasMajority && (position === "majority" || position === "minority")
      ? position
      : describePlaces(places),
  );
  return [...groups].sort(([one], [other]) => (one < other ? -1 : 1));
}

function joinFigures(figures: readonly { name: string; text: string }[]): ScorecardCell {
  const detail = figures.map(({ name }) => name).join(" / ");
  return {
    text: figures.map(({ text }) => text).join(" / "),
    detail,
    ...(detail === "majority / minority"
      ? { legend: `Two figures are for the ${detail} side.` }
      : { brief: figures.map(({ name, text }) => `${name} ${text}`).join(", ") }),
  };
}
