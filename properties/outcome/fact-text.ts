/** The wording of a case's facts, which the outcome, the verdict and the terminal share. */

import type { FailureCause } from "../../sim/client/request-classes.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import type {
  CaseFacts,
  FailureCount,
  Loss,
  RequestFacts,
  StalenessFacts,
  WriteFacts,
} from "../facts/case-facts.ts";
import type { LossKind, OutageFacts } from "../facts/incident.ts";
import type { SideFacts } from "../facts/table-facts.ts";
import { areClose, type Bounds, formatBounds } from "../metrics/bounds.ts";
import { countOf, countText, lengthText, shareText } from "./number-text.ts";

export const sumFailures = (failures: readonly FailureCount[]): number =>
  failures.reduce((sum, { count }) => sum + count, 0);

/** Groups failures by a field, the largest group first. */
export function groupFailures<Field extends "cause" | "reason">(
  failures: readonly FailureCount[],
  field: Field,
): readonly { name: FailureCount[Field]; count: number; members: readonly FailureCount[] }[] {
  return [...new Set(failures.map((each) => each[field]))]
    .map((name) => {
      const members = failures.filter((each) => each[field] === name);
      return { name, count: sumFailures(members), members };
    })
    .sort((one, other) => other.count - one.count);
}

export const countFailures = (requests: RequestFacts | undefined, cause: FailureCause): number =>
  sumFailures(requests?.failures.filter((each) => each.cause === cause) ?? []);

/** Errors whose name alone does not explain them. */
const reasonLabels: ReadonlyMap<string, string> = new Map([
  ["time-out", "timeout"],
  ["index-not-active", "ValidationException: the GSI was not active yet"],
]);

/** For example, "no-leader" or "9 no-answer, 7 no-leader". */
export function describeReasons(failures: readonly FailureCount[]): string {
  const reasons = groupFailures(failures, "reason");
  return reasons
    .map(({ name, count }) => ({ name: reasonLabels.get(name) ?? name, count }))
    .map(({ name, count }) => (reasons.length === 1 ? name : `${countText(count)} ${name}`))
    .join(", ");
}

/** For example, "9,054 of 9,070 requests served, 16 failed (9 no-answer, 7 no-leader)". */
export function describeRequests(requests: RequestFacts, noun = ""): string {
  const { total, served, failures, notSent } = requests;
  const causes = groupFailures(failures, "cause").map(
    ({ name, count, members }) => `${countText(count)} ${name} (${describeReasons(members)})`,
  );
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

export function describeSeries({ from, until, series, intermittent }: OutageFacts): string {
  const notes = [
    intermittent &&
      !areClose({ lower: until - from, upper: intermittent.until - intermittent.from }) &&
      `intermittently for ${lengthText(intermittent.until - intermittent.from)}`,
    series &&
      `longest of ${countOf(series.count, "outage")}, ${series.isLowerBound ? "at least " : ""}${lengthText(series.total)} in total`,
  ].filter(Boolean);
  return notes.length === 0 ? "" : ` (${notes.join("; ")})`;
}

const describeSideCount = ({ sideCount }: OutageFacts): string =>
  sideCount === undefined ? "one side" : countOf(sideCount, "side");

export const describePlaces = ({ kind, names }: SideFacts["places"]): string =>
  `${kind === "region" ? "" : `zone${names.length > 1 ? "s" : ""} `}${joinWithAnd(names.map(formatZone))}`;

/** The model writes the zones of "us-east-1" as "us_east_1-a". */
const formatZone = (zone: string): string =>
  zone.replace(/^\w+_\d(?=-)/, (region) => region.replaceAll("_", "-"));

/** Returns undefined if there was no write outage. */
export function describeOutages(facts: CaseFacts): string | undefined {
  const { localOutage: local } = facts;
  if (local === undefined) return describeSideOutages(facts);
  const { places, from, partitions, hasRolledBackWrites } = local;
  const worst = places.names.length > 1 ? " in the worst case" : "";
  const notes = describeSeries(local) || ` (starting at ${lengthText(from)})`;
  const text = `writes from ${describePlaces(places)}${partitions ? " to some keys" : ""} unavailable${hasRolledBackWrites ? " or rolled back" : ""} for ${formatOutageLength(local)}${worst}${notes}`;
  return [text, describeSideOutages(facts)].filter(Boolean).join(", and ");
}

function describeSideOutages(facts: CaseFacts): string | undefined {
  const { outage, minorityOutage } = facts;
  const state = (each: OutageFacts): string =>
    each.hasRolledBackWrites ? "unavailable or rolled back" : "unavailable";
  const formatLength = (each: OutageFacts): string =>
    `${(each.partitions?.affected ?? each.sideCount ?? 0) > 1 && areClose(getOutageBounds(each)) ? "up to " : ""}${formatOutageLength(each)}`;
  const describeAlone = (each: OutageFacts, side: string): string => {
    const keys = describeKeys(each, facts);
    return `writes${keys ? ` to ${keys}` : ""} ${state(each)} for ${formatLength(each)}${side}${describeSeries(each)}`;
  };
  const oneSide = outage?.isOneSide && ` on ${describeSideCount(outage)} of the network partition`;
  if (minorityOutage === undefined) return outage && describeAlone(outage, oneSide ?? "");
  if (outage === undefined)
    return describeAlone(
      minorityOutage,
      ` on the minority side${facts.localOutage ? "" : " only"}`,
    );
  // The affected keys differ between the sides.
  const describeSide = (each: OutageFacts, side: string): string => {
    const keys = describeKeys(each, facts);
    return `${formatLength(each)}${side}${keys ? ` (${keys})` : ""}${describeSeries(each)}`;
  };
  const place = outage.isOutsidePartition
    ? ` in a separate outage at ${lengthText(outage.from)}`
    : ` on the ${facts.localOutage ? "whole " : ""}majority side`;
  const [first, second] = outage.isOutsidePartition
    ? [minorityOutage, outage]
    : [outage, minorityOutage];
  const describe = (each: OutageFacts): string =>
    describeSide(each, each === outage ? (oneSide ?? place) : " on the minority side");
  const otherState = state(second) === state(first) ? "" : `${state(second)} for `;
  return `writes ${state(first)} for ${describe(first)} and ${otherState}${describe(second)}`;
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

/** For example, "1.09 s of failure detection, 4 ms of election, …". Empty phases are left out. */
export function describePhases({ phases, hasRolledBackWrites }: OutageFacts): string | undefined {
  if (phases === undefined) return undefined;
  const { detection, leaderless = 0, election, takeover, takeoverActivity, retries } = phases;
  const parts = [
    [
      detection - leaderless,
      hasRolledBackWrites ? "rolled-back writes or failure detection" : "failure detection",
    ],
    [leaderless, "waiting for an election after the leader stepped down"],
    [phases.withoutMajority ?? 0, "waiting for a majority of the replicas"],
    [election, "election"],
    [takeover, takeoverActivity],
    [phases.replication ?? 0, "waiting for replication to resume"],
    [retries, phases.areClientsIsolated ? "client isolation" : "reaching the new leader"],
  ] as const;
  const text = joinWithAnd(
    parts.flatMap(([length, name]) => (length > 0 ? `${lengthText(length)} of ${name}` : [])),
  );
  return phases.remaining === undefined
    ? text
    : `${text} until the last failed write; the failover finished ${lengthText(phases.remaining)} later`;
}

export const lossWordings: Readonly<Record<LossKind, readonly [noun: string, fate: string]>> = {
  "rolled-back": ["write", "lost"],
  missing: ["write", "lost"],
  "undone-deletes": ["delete", "undone"],
  "lost-updates": ["update", "lost"],
  overwritten: ["update", "overwritten"],
  conflicts: ["write", "overwritten by another Region"],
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
export function describeSurvivors({ acknowledged, checked }: WriteFacts): string {
  if (checked >= acknowledged) return "no acknowledged writes lost";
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
