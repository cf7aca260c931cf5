/** Divides the requests that suffered the same harm into periods, and relates them to the faults. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { Incident } from "./incident.ts";

export type Period = Pick<Incident, "from" | "until">;

export interface AffectedRequest extends Period {
  readonly request: number;
  readonly isUnserved?: boolean;
}

export type IncidentSubject = Pick<Incident, "kind" | "scope" | "cause">;

/** An incident before it is numbered. `requests` starts with the best example. */
export type IncidentDraft = Omit<Incident, "id" | "examples"> & {
  readonly requests: readonly number[];
};

export const maxPeriods = 8;

/** In µs. Failures that begin this soon after a fault has ended are attributed to it. */
export const maxAftermath = 5_000_000;

/** A period ends at a pause of at least this time in µs, and this many median gaps. */
const minPause = { time: 5_000_000, medianGaps: 20 };

export const overlaps = (one: Period, other: Period): boolean =>
  one.from < other.until && other.from < one.until;

/** Returns the index of the latest fault that overlaps the period. */
export function findFault(faults: readonly Period[], { from, until }: Period): number | undefined {
  let latest: number | undefined;
  for (let index = 0; index < faults.length; index += 1) {
    const fault = faults[index]!;
    if (fault.from > until || fault.until < from) continue;
    if (latest === undefined || fault.from > faults[latest]!.from) latest = index;
  }
  return latest;
}

export const spanPeriods = (periods: readonly Period[]): Period => ({
  from: periods.reduce((min, { from }) => Math.min(min, from), Number.POSITIVE_INFINITY),
  until: periods.reduce((max, { until }) => Math.max(max, until), 0),
});

export function draftIncident(
  subject: IncidentSubject,
  affected: readonly AffectedRequest[],
  faults: readonly Period[],
  { from, until } = spanPeriods(affected),
): IncidentDraft {
  const count = (test: (each: AffectedRequest) => unknown): number =>
    affected.reduce((sum, each) => sum + (test(each) ? 1 : 0), 0);
  const isAboutService = ["outage", "throttling", "failures"].includes(subject.kind);
  return {
    ...subject,
    from,
    until,
    count: affected.length,
    ...(isAboutService && { unserved: count(({ isUnserved }) => isUnserved) }),
    ...(faults.length > 0 && {
      duringFaults: count((each) => findFault(faults, each) !== undefined),
    }),
    requests: (subject.kind === "throttling"
      ? affected.toSorted((one, other) => Number(other.isUnserved) - Number(one.isUnserved))
      : affected
    ).map(({ request }) => request),
  };
}

export const withFault = (draft: IncidentDraft, fault: number | undefined): IncidentDraft =>
  fault === undefined ? draft : { ...draft, cause: { ...draft.cause, fault } };

/** Splits at the longest pauses, into at most `max` groups. */
export function splitAtPauses<Member extends Period>(
  affected: readonly Member[],
  max = maxPeriods,
  minTime = minPause.time,
) {
  const sorted = affected.toSorted((one, other) => one.from - other.from);
  const gaps = Float64Array.from(sorted, ({ from }, at) => from - (sorted[at - 1]?.from ?? from));
  const ranked = gaps.toSorted((one, other) => one - other);
  const longestKept = Math.max(
    minTime,
    minPause.medianGaps * ranked[(ranked.length - 1) >> 1]!,
    ranked.at(-max) ?? 0,
  );
  const groups: Member[][] = [];
  for (const [index, each] of sorted.entries()) {
    if (index === 0 || gaps[index]! > longestKept) groups.push([]);
    groups.at(-1)!.push(each);
  }
  return groups;
}

/** Separates the time of each fault from the times before and after it, unless there are too many. */
export function draftPeriods(
  subject: IncidentSubject,
  affected: readonly AffectedRequest[],
  faults: readonly Period[],
): readonly IncidentDraft[] {
  // A negative key stands for a time between faults.
  const groups = groupBy(
    affected,
    (each) => findFault(faults, each) ?? -1 - faults.filter(({ from }) => from < each.from).length,
  );
  if (groups.size > maxPeriods)
    return splitAtPauses(affected).map((each) => draftIncident(subject, each, faults));
  // What happens after a fault may be its aftermath, so only the time before the first one counts.
  const outside = groups.has(-1) && { isAlsoOutsideFaults: true as const };
  const parts = [...groups].flatMap(([key, all]) =>
    splitAtPauses(all, Math.floor(maxPeriods / groups.size)).map((members) => ({
      key,
      members,
      ...spanPeriods(members),
    })),
  );
  const outer: typeof parts = [];
  for (const part of parts.sort((one, other) => one.from - other.from)) {
    const last = outer.at(-1);
    if (last && part.until <= last.until) last.members = last.members.concat(part.members);
    else outer.push(part);
  }
  return outer.map(({ key, members, from }) => {
    const cause = { ...subject.cause, ...(key >= 0 && { fault: key, ...outside }) };
    const draft = draftIncident({ ...subject, cause }, members, faults);
    const isAftermath = key < 0 && !outside && subject.scope.failure === "failed";
    return isAftermath
      ? withFault(draft, findFault(faults, { from: from - maxAftermath, until: from }))
      : draft;
  });
}
