/** The scorecard's cell for write outages. Unlike `longestOutage`, it includes a minority side. */

import { getLength, minOutage } from "../../sim/client/outage.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { CaseFacts } from "../facts/case-facts.ts";
import type { OutageFacts } from "../facts/incident.ts";
import { getCaseFacts } from "../facts/stored-facts.ts";
import { areClose, type Bounds, formatBounds } from "../metrics/bounds.ts";
import { describeOutages, describePlaces, getOutageBounds } from "./fact-text.ts";
import type { MeasuredCase } from "./findings.ts";
import { lengthText } from "./number-text.ts";
import type { ScorecardCell } from "./scorecard.ts";

export function describeOutageCell(result: MeasuredCase): ScorecardCell | undefined {
  const facts = getCaseFacts(result);
  const { outage, localOutage, minorityOutage, sides = [], possibleOutage = 0 } = facts;
  const longest = findLongest([outage, localOutage, minorityOutage]);
  if (sides.some((side) => side.outage)) return describeSides(facts, longest);
  if (longest === undefined) return describeNoOutage(facts);
  // Another outage may have been longer than this one, although its lower bound is not.
  const { lower, upper } = getOutageBounds(longest);
  const bounds = { lower, upper: facts.endsInOutage ? Infinity : Math.max(upper, possibleOutage) };
  const detail = describeOutages(facts)!.replace("writes unavailable for ", "");
  return {
    tone: "degraded",
    text: formatBounds(bounds, lengthText),
    brief: formatBriefly(bounds),
    ...(detail !== formatBounds({ lower, upper }, lengthText) && { detail }),
  };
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

/** Gives each side of a network partition one figure, and adds a longer outage at another time. */
function describeSides(facts: CaseFacts, longest?: OutageFacts): ScorecardCell {
  const { sides = [] } = facts;
  const hasMajority = sides.some(({ position }) => position === "majority");
  const groups = groupBy(
    sides.filter(({ writes, outage }) => outage || writes.sent > 0),
    ({ position, places }) =>
      hasMajority && (position === "majority" || position === "minority")
        ? position
        : describePlaces(places),
  );
  const figures = [...groups]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, own]) => ({ name, outage: findLongest(own.map((side) => side.outage)) }));
  if (findLongest([...figures.map(({ outage }) => outage), longest]) === longest)
    figures.push({ name: "overall", outage: longest });
  const texts = figures.map(({ outage }) =>
    outage ? formatBriefly(getOutageBounds(outage)) : "none",
  );
  const names = figures.map(({ name }) => name);
  const detail = names.join(" / ");
  return {
    tone: "degraded",
    text: texts.join(" / "),
    detail,
    explanation: describeOutages(facts),
    ...(detail === "majority / minority"
      ? { legend: `Two outages are for the ${detail} side.` }
      : { brief: texts.map((text, index) => `${names[index]} ${text}`).join(", ") }),
  };
}
