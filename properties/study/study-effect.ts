/** States how the varied values, or else the faults, changed the main metric of a study. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import { capitalize } from "../outcome/findings.ts";
import type { MeanEstimate, StudyPoint } from "../results/study-result.ts";
import { formatCaseName, formatStatistic } from "./study-wording.ts";

/** True if the differences, paired by seed, confirm the direction of a change. */
const confirmsChange = (change: number, estimate?: MeanEstimate): boolean =>
  !!estimate && !estimate.isUncertain && estimate.low * change > 0 && estimate.high * change > 0;

/** Each further metric would be another chance to mistake noise for an effect. */
const maxMetrics = 2;

/** Describes the largest confirmed change of a median or, if there is none, the largest change. */
export function describeEffect(
  subjects: readonly StudyPoint[],
  points: readonly StudyPoint[],
  metrics: readonly string[],
) {
  const isVaried = subjects.some((each) => listChangedValues(subjects[0]!, each).length > 0);
  const changes = metrics.slice(0, maxMetrics).flatMap((metric) =>
    subjects
      .flatMap((to) => {
        const from = points[(isVaried ? to.reference : to.withoutFaults) ?? -1];
        const [before, after] = [from?.metrics[metric], to.metrics[metric]];
        if (!from || !before || !after) return [];
        if (isVaried && listChangedValues(from, to).length === 0) return [];
        const [start, end] = [from, to].map((each) => formatStatistic(each, metric, "p50"));
        const size = start === end ? 0 : after.p50 - before.p50;
        const isShown = confirmsChange(size, isVaried ? after.difference : after.addedByFaults);
        const seeds = Math.min(before.count, after.count);
        return { metric, from, to, start, end, size, isShown, seeds };
      })
      .sort((one, other) => Math.abs(other.size) - Math.abs(one.size)),
  );
  const change =
    changes.find(({ isShown }) => isShown) ?? changes.find(({ size }) => size !== 0) ?? changes[0];
  if (change === undefined) return undefined;
  const { metric, from, to, start, end, size, isShown, seeds } = change;
  const first = Object.entries(from.values).map((each) => each.join("="));
  const last = listChangedValues(from, to).map((each) =>
    first.length > 1 ? each.join("=") : each[1],
  );
  const [before, after] = isVaried
    ? [`${start} at ${first.join(", ")}`, `${end} at ${last.join(", ")}`]
    : [`${start} without faults`, `${end} with them`];
  const isConstant = isVaried && size === 0;
  // "From A to B" would be ambiguous if A or B were a range.
  const hasRange = [from, to].some((each) => each.metrics[metric]!.upper?.p50 !== undefined);
  const course = hasRange ? `: it was ${before} and ${after}` : ` from ${before} to ${after}`;
  const claim = isShown
    ? `${size > 0 ? "rose" : "fell"}${course}`
    : isConstant
      ? `did not change with ${Object.keys(to.values).join(" or ")}: it was ${end}`
      : `was ${before} and ${after}`;
  const notes = [
    formatCaseName(to, subjects),
    to.runs > 1 && `medians of ${countOf(seeds, "seed")}`,
    to.runs > 1 && !isShown && size !== 0 && "these runs do not confirm a difference",
  ].filter(Boolean);
  const label = capitalize(getMetricLabel(metric, undefined, subjects));
  const text = `${label} ${claim}${notes.length > 0 ? ` (${notes.join("; ")})` : ""}`;
  return { metric, text, isAnswer: isShown || isConstant || (to.runs === 1 && size !== 0) };
}

const listChangedValues = (from: StudyPoint, to: StudyPoint) =>
  Object.entries(to.values).filter(([name, value]) => from.values[name] !== value);
