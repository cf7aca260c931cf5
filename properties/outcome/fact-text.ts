/** The wording of a case's facts, which the outcome, the verdict and the terminal share. */

import { getLength } from "../../sim/client/outage.ts";
import type { FailureCause } from "../../sim/client/request-classes.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, countText, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { describePlaces } from "../facts/place-names.ts";
import { overlaps } from "../history-analysis/periods.ts";
import { areClose, type Bounds, formatBounds } from "../metrics/bounds.ts";
import type {
  CaseFacts,
  FailureCount,
  Loss,
  RequestFacts,
  StalenessFacts,
  WriteFacts,
} from "../results/case-facts.ts";
import type { LossKind, OutageFacts } from "../results/incident.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { describeReason, omitRepeatedMachines, unexplainedPhrase } from "./reason-text.ts";
import { listUnserved } from "./unserved-text.ts";

export const sumFailures = (failures: readonly FailureCount[]): number =>
  failures.reduce((sum, { count }) => sum + count, 0);

/** Groups failures by their error or limit, the largest group first. */
export const groupByReason = (failures: readonly FailureCount[]) =>
  [...groupBy(failures, ({ reason }) => reason)]
    .map(([name, members]) => ({ name, count: sumFailures(members) }))
    .sort((one, other) => other.count - one.count);

export const countFailures = (requests: RequestFacts | undefined, cause: FailureCause): number =>
  sumFailures(requests?.failures.filter((each) => each.cause === cause) ?? []);

/** Errors whose name alone does not explain them. */
const reasonLabels: ReadonlyMap<string, string> = new Map([
  ["time-out", "timeout"],
  ["index-not-active", "ValidationException: the GSI was not active yet"],
]);

/** For example, "no-leader" or "9 no-answer, 7 no-leader". */
export function describeReasons(failures: readonly FailureCount[]): string {
  const reasons = groupByReason(failures);
  return reasons
    .map(({ name, count }) => ({ name: reasonLabels.get(name) ?? name, count }))
    .map(({ name, count }) => (reasons.length === 1 ? name : `${countText(count)} ${name}`))
    .join(", ");
}

/** For example, "9,054 of 9,070 requests served, 16 failed (9 no-answer, 7 no-leader)". */
export function describeRequests(requests: RequestFacts, noun = "", listsErrors = true): string {
  const { total, served, notSent } = requests;
  const causes = listUnserved(requests).map(({ kind, phrase, count, members }) => {
    const hasErrors = kind === "failed" ? listsErrors : kind !== "waiting" && kind !== "abandoned";
    return `${countText(count)} ${phrase}${hasErrors ? ` (${describeReasons(members)})` : ""}`;
  });
  if (notSent) causes.push(`about ${countText(notSent)} more not sent by stopped clients`);
  return [`${countText(served)} of ${countText(total)}${noun} served`, ...causes].join(", ");
}

export const describeDeniedRetries = ({ retriesDenied }: RequestFacts): string | undefined =>
  retriesDenied === undefined
    ? undefined
    : `the retry quota ran out for ${countOf(retriesDenied, "request")}`;

export const describeOwnWriteConflicts = ({ ownWriteConflicts: count }: RequestFacts) =>
  count === undefined
    ? undefined
    : `${countOf(count, "write")} took effect but then failed a condition when retried`;

export const describeUnsent = ({ total, notSent }: RequestFacts): string | undefined =>
  notSent === undefined
    ? undefined
    : `about ${shareText(notSent / (total + notSent))} of the workload not sent by stopped clients`;

export function getOutageBounds(outage: OutageFacts): Bounds {
  const { from, until, maxLength, isUnfinished, isLowerBound } = outage;
  const lower = until - from;
  return { lower, upper: maxLength ?? (isUnfinished || isLowerBound ? Infinity : lower) };
}

export const formatOutageLength = (outage: OutageFacts): string =>
  formatBounds(getOutageBounds(outage), lengthText);

const unfinishedNote = "unfinished when the workload ended";

export function describeSeries(outage: OutageFacts): string {
  const { from, until, series, intermittent, isUnfinished } = outage;
  const notes = [
    isUnfinished && unfinishedNote,
    intermittent &&
      !areClose({ lower: until - from, upper: intermittent.until - intermittent.from }) &&
      `intermittently for ${lengthText(intermittent.until - intermittent.from)}`,
    series &&
      `longest of ${countOf(series.count, "outage")}, ${series.isLowerBound ? "at least " : ""}${lengthText(series.total)} in total`,
  ].filter(Boolean);
  return notes.length === 0 ? "" : ` (${notes.join("; ")})`;
}

/** Returns undefined if there was no write outage. A side of a network partition has one length. */
export function describeOutages(facts: CaseFacts): string | undefined {
  const { outage, localOutage: local } = facts;
  const sides = listSideOutages(facts);
  if (sides.length > 0) return describeSideOutages(facts, sides);
  const general = outage && describeOutage(outage, facts) + describeSeries(outage);
  if (local === undefined) return general;
  const { places, from, partitions } = local;
  const worst = places.names.length > 1 ? " in the worst case" : "";
  const notes = describeSeries(local) || ` (starting at ${lengthText(from)})`;
  const text = `writes from ${describePlaces(places)}${partitions ? " to some keys" : ""} ${describeState(local)} for ${formatOutageLength(local)}${worst}${notes}`;
  return general ? `${text}, and ${general}` : text;
}

const describeState = ({ hasRolledBackWrites }: OutageFacts): string =>
  hasRolledBackWrites ? "unavailable or rolled back" : "unavailable";

function describeOutage(outage: OutageFacts, facts: CaseFacts): string {
  const keys = describeKeys(outage, facts);
  const isWorst = (outage.partitions?.affected ?? 0) > 1 && areClose(getOutageBounds(outage));
  return `writes${keys ? ` to ${keys}` : ""} ${describeState(outage)} for ${isWorst ? "up to " : ""}${formatOutageLength(outage)}`;
}

interface SideOutage {
  readonly outage: OutageFacts;
  /** For example, "on the majority side" or "in zone a". */
  readonly location: string;
  /** True if `minorityOutage` covers it, rather than `longestOutage`. */
  readonly isIsolated?: boolean;
  /** Set if only some of the side's clients had the outage. */
  readonly places?: SideFacts["places"] | undefined;
  readonly count?: number | undefined;
}

/** Sides in the same position of different network partitions share their longest outage. */
function listSideOutages({
  sides = [],
  outage: general,
  minorityOutage,
}: CaseFacts): readonly SideOutage[] {
  const all = sides.flatMap(
    ({ position, periods, places, outage, outageCount: count }): SideOutage[] => {
      if (outage === undefined || position === undefined) return [];
      const isUnique =
        periods !== undefined || sides.filter((each) => each.position === position).length === 1;
      const isNamed = isUnique && (position === "majority" || position === "minority");
      const place = periods ? "on one side of a network partition" : `in ${describePlaces(places)}`;
      const isWhole = places.names.every((name) => outage.places?.names.includes(name));
      // Only the case's own outage counts the affected partitions of the table.
      const isGeneral =
        general?.from === outage.from && general.until === outage.until && outage.isPartial;
      return [
        {
          outage: isGeneral ? { ...general, ...outage } : outage,
          location: isNamed ? `on the ${position} side` : place,
          isIsolated: minorityOutage !== undefined && position === "minority",
          places: isWhole ? undefined : outage.places,
          count,
        },
      ];
    },
  );
  // The outage of the minority is stated even if no side accounts for it.
  if (minorityOutage && !all.some(({ outage }) => overlaps(outage, minorityOutage))) {
    if (general && !general.isOutsidePartition && all.length === 0)
      all.push({ outage: general, location: "on the majority side" });
    all.push({ outage: minorityOutage, location: "on the minority side", isIsolated: true });
  }
  return [...groupBy(all, ({ location }) => location).values()]
    .map((own) => ({
      ...own.reduce((one, other) =>
        getLength(other.outage) > getLength(one.outage) ? other : one,
      ),
      count: own
        .filter((one) => own.find((it) => overlaps(it.outage, one.outage)) === one)
        .reduce((sum, { count = 1 }) => sum + count, 0),
    }))
    .sort((one, other) => Number(one.isIsolated ?? 0) - Number(other.isIsolated ?? 0));
}

function describeSideOutages(facts: CaseFacts, sides: readonly SideOutage[]): string {
  const { localOutage: longest = facts.outage } = facts;
  const all = [...sides];
  if (longest && !sides.some(({ outage, isIsolated }) => !isIsolated && overlaps(outage, longest)))
    all.push({
      outage: longest,
      location: `in a separate outage at ${lengthText(longest.from)}`,
      places: longest.places,
    });
  const texts = all.map(({ outage, location, isIsolated, places, count = 1 }, index) => {
    const notes = [
      places && `from ${describePlaces(places)}`,
      describeKeys(outage, facts),
      outage.isUnfinished && unfinishedNote,
      outage.intermittent && "recurring",
      count > 1 && `longest of ${countOf(count, "outage")}`,
    ].filter(Boolean);
    const state = describeState(outage);
    const isNewState = index === 0 || state !== describeState(all[index - 1]!.outage);
    const only = isIsolated && all.length === 1 ? " only" : "";
    return `${isNewState ? `${state} for ` : ""}${formatOutageLength(outage)} ${location}${only}${notes.length > 0 ? ` (${notes.join("; ")})` : ""}`;
  });
  return `writes ${joinWithAnd(texts)}`;
}

export const describeReadOutage = ({ readOutage }: CaseFacts): string | undefined =>
  readOutage &&
  `${readOutage.isPartial ? "some " : ""}reads${readOutage.places ? ` from ${describePlaces(readOutage.places)}` : ""} unavailable for ${formatOutageLength(readOutage)}${describeSeries(readOutage)}`;

/** Returns undefined if the outage affected all keys. */
function describeKeys({ partitions, isPartial }: OutageFacts, { leadership }: CaseFacts) {
  if (partitions === undefined) return isPartial && "some keys";
  // A leaderless system has no partitions that a user would count, only sets of replicas.
  if (leadership === undefined) return "some keys";
  const { affected, total } = partitions;
  // A partition that failed over counts only if writes waited for it.
  const bound = leadership.takeovers.length > affected ? "at least " : "";
  // If every partition was affected, they were unavailable at different times.
  return affected === total
    ? "single partitions"
    : `${bound}${countText(affected)} of ${countOf(total, "written partition")}`;
}

/** Says which of several outages `describePhases` explains. Sides and zones have their own. */
export function describeOutageScope({ outage, minorityOutage, localOutage }: CaseFacts): string {
  if (outage && minorityOutage) return "outside the minority side: ";
  return outage && localOutage ? "for all clients: " : "";
}

/** A reason that lasted for less than this share of an outage is left out. */
const negligibleShare = 0.02;

/**
 * For example, "1.09 s of failure detection and 416 ms of waiting for the old lease". Returns
 * undefined if no reason was recorded. An outage of uncertain length gets its reasons without lengths.
 */
export function describePhases(outage: OutageFacts): string | undefined {
  const { causes = [], phases, isLowerBound } = outage;
  const parts = causes.map((each) => [describeReason(each), getLength(each)] as const);
  const minLength = getLength(outage) * negligibleShare;
  const totals = [...groupBy(parts, ([name]) => name)]
    .map(([name, own]) => ({ name, length: own.reduce((sum, [, each]) => sum + each, 0) }))
    .filter(({ length }) => length >= minLength);
  if (totals.every(({ name }) => name === unexplainedPhrase)) return undefined;
  const names = omitRepeatedMachines(
    totals.map(({ name }) => name),
    causes,
  );
  const text = joinWithAnd(
    totals.map(({ length }, at) =>
      isLowerBound ? names[at]! : `${lengthText(length)} of ${names[at]}`,
    ),
  );
  const remaining = phases?.remaining ?? 0;
  return remaining < minLength
    ? text
    : `${text} (the failover finished ${lengthText(remaining)} after the last failed write)`;
}

export const lossWordings: Readonly<Record<LossKind, readonly [noun: string, fate: string]>> = {
  "rolled-back": ["write", "lost"],
  missing: ["write", "lost"],
  "undone-deletes": ["delete", "undone"],
  "lost-updates": ["update", "lost"],
  overwritten: ["update", "overwritten"],
  conflicts: ["write", "overwritten by another Region"],
  "conditional-conflicts": ["conditional write", "lost to another Region"],
  unread: ["write", "missed by the final reads"],
  "lost-additions": ["added item", "lost"],
};

export function describeLoss({ kind, count, isLowerBound }: Loss): string {
  const [noun, predicate] = lossWordings[kind];
  return `${isLowerBound ? "at least " : ""}${countOf(count, noun)} ${predicate}`;
}

export const describeRepeats = ({ appliedTwice = 0 }: WriteFacts): string | undefined =>
  appliedTwice > 0 ? `at least ${countOf(appliedTwice, "increment")} applied twice` : undefined;

/** Describes the writes of a case without losses, and claims only what was checked. */
export function describeSurvivors(
  { writes: { acknowledged, checked }, notGuaranteed }: CaseFacts,
  noLoss = "no acknowledged writes lost",
): string {
  if (checked >= acknowledged)
    return notGuaranteed?.durability ? `${noLoss} (not guaranteed)` : noLoss;
  return checked === 0
    ? "durability not checked"
    : `${countText(checked)} of ${countOf(acknowledged, "write")} checked and intact`;
}

export function describeStaleness({ share, reads }: StalenessFacts): string {
  const subject = reads === "all" ? "reads" : "eventual reads";
  return share === 0 ? `no stale ${subject}` : `${shareText(share)} of ${subject} stale`;
}

export function describeMissedFaults({ missedFaults }: CaseFacts): string | undefined {
  if (missedFaults === undefined) return undefined;
  return `the run ended before ${countOf(missedFaults, "timeline entry", "timeline entries")} began`;
}
