/** Finds the faults that cause an incident, by comparing runs in which some faults are disabled. */

import { overlaps } from "../history-analysis/periods.ts";
import type { CauseTest, Harm, Incident } from "../results/incident.ts";

const getIncidentSize = ({ kind, outage, scope, count }: Incident): number =>
  kind === "violation"
    ? 1
    : (outage?.series?.total ?? (outage ? outage.until - outage.from : (scope.lag?.max ?? count)));

/** Sides are ignored, because a run without the network partition has none. */
function isSameHarm({ kind, scope }: Incident, other: Incident): boolean {
  if (other.kind !== "outage")
    return (
      kind === other.kind &&
      scope.lag?.kind === other.scope.lag?.kind &&
      scope.lag?.name === other.scope.lag?.name &&
      (["failure", "source", "loss", "check"] as const).every(
        (key) => scope[key] === other.scope[key],
      )
    );
  const { access, places } = other.scope;
  return (
    (scope.failure === "failed" ||
      (kind === "outage" && (scope.access === access || other.reads !== undefined))) &&
    (scope.places?.some((name) => places?.includes(name) ?? true) ?? true)
  );
}

function measureHarm(incident: Incident, others: readonly Incident[]): Harm {
  const same = others.filter((each) => isSameHarm(incident, each));
  // A check names only its first violation, whose time says nothing about the others.
  if (incident.kind === "violation") return { size: Math.min(1, same.length), isElsewhere: false };
  const during = same.filter((each) => overlaps(each, incident));
  const size =
    incident.outage || incident.scope.lag
      ? Math.max(0, ...during.map(getIncidentSize))
      : during.reduce((sum, each) => sum + (each.outage ? each.unserved! : each.count), 0);
  const isLowerBound = during.some(
    (each) => each.isLowerBound ?? each.outage?.series?.isLowerBound,
  );
  const isTotal = incident.outage && during.some((each) => each.outage?.series?.total === size);
  return {
    size,
    isElsewhere: during.length < same.length,
    ...(isLowerBound && { isLowerBound }),
    ...(isTotal && { isTotal }),
  };
}

type Period = Pick<Incident, "from" | "until">;

/** Lists the parts of the period in which another run has a similar outage. */
const listOutageParts = (
  incident: Incident,
  others: readonly Incident[] = [],
  period: Period = incident,
): readonly Period[] =>
  others
    .filter((each) => isSameHarm(incident, each))
    .map(({ from, until }) => ({
      from: Math.max(from, period.from),
      until: Math.min(until, period.until),
    }))
    .filter(({ from, until }) => from < until);

/**
 * Returns the incidents of the run without these faults, or undefined if it gives no result.
 * A `variation` above 0 also draws other requests, delays and timeouts.
 */
export type Rerun = (
  disabled: readonly number[],
  variation: number,
) => readonly Incident[] | undefined;

const variations = [0, 1, 2];

/** A smaller count often halves by chance. */
const minCertainCount = 20;

/** An incident recurs if half of it remains. Returns undefined if the reruns leave the cause open. */
export function testCause(
  incident: Incident,
  faults: readonly number[],
  rerun: Rerun,
): CauseTest | undefined {
  let isComplete = true;
  const measure = (disabled: readonly number[], variation = 0, subject = incident): Harm => {
    const incidents = rerun(disabled, variation);
    isComplete &&= incidents !== undefined;
    return measureHarm(subject, incidents ?? []);
  };
  const recurs = ({ size }: Harm): boolean => 2 * size >= getIncidentSize(incident);
  const conclude = (
    relation: CauseTest["relation"],
    causes: readonly number[],
    without: readonly Harm[],
    alone?: readonly Harm[],
  ) => (isComplete ? { relation, faults: causes, without, ...(alone && { alone }) } : undefined);

  const measureAlone = (kept: readonly number[]): Harm =>
    measure(faults.filter((each) => !kept.includes(each)));
  const suffice = (kept: readonly number[]): boolean => recurs(measureAlone(kept));

  const suspects = faults.filter((fault) => !recurs(measure([fault])));
  // Any fault shifts the later events, and so can decide an incident that depends on chance.
  const isRare = !incident.outage && !incident.scope.lag && incident.count < minCertainCount;
  const isChance = (fault: number, variation: number): boolean =>
    (suspects.length > 1 && recurs(measure([fault], variation))) ||
    (isRare && recurs(measure(faults, variation, { ...incident, from: 0, until: Infinity })));
  const needed = suspects.filter((fault) => !variations.some((each) => isChance(fault, each)));
  if (needed.length > 0) {
    // Consecutive faults make one outage. A part that remains without some has its own cause.
    const parts =
      incident.outage && suffice(needed) && needed.length < faults.length
        ? listOutageParts(incident, rerun(needed, 0))
        : [];
    const causesPart = (fault: number, part: Period): boolean =>
      [[fault], faults.filter((each) => each === fault || needed.includes(each))].every(
        (disabled) => {
          const incidents = rerun(disabled, 0);
          isComplete &&= incidents !== undefined;
          const remaining = listOutageParts(incident, incidents, part);
          return remaining.every(({ from, until }) => 2 * (until - from) < part.until - part.from);
        },
      );
    const causes = faults.filter(
      (fault) => needed.includes(fault) || parts.some((part) => causesPart(fault, part)),
    );
    const alone = measureAlone(causes);
    const without = causes.map((fault) => measure([fault]));
    return recurs(alone)
      ? conclude(causes.length > 1 ? "joint" : "single", causes, without)
      : conclude("partial", causes, without, [alone]);
  }
  if (suffice([])) return conclude("none", [], [measure(faults)]);
  const sufficient = faults.filter((fault) => suffice([fault]));
  return sufficient.length > 1 && !recurs(measure(sufficient))
    ? conclude(
        "redundant",
        sufficient,
        [measure(sufficient)],
        sufficient.map((fault) => measureAlone([fault])),
      )
    : undefined;
}
