/** Adds a strip for each database and side, which shows what happened to its requests over time. */

import { formatShare } from "../../properties/facts/small-samples.ts";
import { sideSubject } from "../../properties/outcome/availability-cells.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import type { CellPicture, Scorecard, ScorecardCell } from "../../properties/outcome/scorecard.ts";
import type { Comparison, OutcomeSeries } from "../../properties/results/comparison.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import { sum } from "../statistics/collections.ts";
import { listRequestOutcomes } from "./request-outcomes.ts";

/** With fewer requests per window, a strip shows only noise. */
const requestsPerWindow = 8;
const minWindows = 16;

function createStrip({ windows }: OutcomeSeries, comparison: Comparison): CellPicture {
  const { window, loadEnds, differsByCase, systems } = comparison;
  const count = Math.max(...systems.flatMap(({ course }) => course.map((it) => it.windows.length)));
  const length = count * window;
  const needed = (requestsPerWindow * windows.length) / sum(windows.map(({ asked }) => asked));
  const size = Math.max(1, Math.round(Math.min(needed, count / minWindows)));
  const merged = Array.from({ length: count }, (_, at) =>
    at < windows.length ? windows.slice(at - (at % size), at - (at % size) + size) : [],
  );
  const layers = listRequestOutcomes(comparison).map(({ look, count }) => ({
    look,
    shares: merged.map((own) => sum(own.map(count)) / (sum(own.map(({ asked }) => asked)) || 1)),
  }));
  return {
    kind: "strip",
    axis: ["0\u00a0s", lengthText(Math.max(loadEnds, length - window))],
    layers: layers.reverse(),
    faults: (differsByCase ? [] : comparison.faults).map(
      ({ from, until }) => [from / length, until / length] as const,
    ),
  };
}

const shareWords = { unserved: "not served", late: "late" };

const describeShares = ({ totals }: OutcomeSeries, ...fields: (keyof typeof shareWords)[]) =>
  fields
    .filter((field) => totals?.[field])
    .map(
      (field) =>
        `${formatShare(totals![field] / totals!.sent, totals!.sent)}\u00a0${shareWords[field]}`,
    )
    .join(", ") || undefined;

/**
 * A strip precedes the column of its side, whose cells also get the share of late requests. Any
 * other strip precedes all columns, and has both shares in its own cell.
 *
 * @param scorecard has one row for each system, in their order, and starts with the sides' columns
 */
export function addStrips(scorecard: Scorecard, comparison: Comparison): Scorecard {
  const { systems, faults, differsByCase } = comparison;
  const names = [...new Set(systems.flatMap(({ course }) => course.map(({ name }) => name)))];
  if (names.length === 0) return scorecard;
  const { columns, sharedHeading, requiredColumns } = scorecard;
  const headings = columns.map((heading, at) =>
    at < (sharedHeading?.span ?? 0) ? `${sideSubject}, ${heading} side` : heading,
  );
  const sides = headings
    .slice(0, requiredColumns)
    .map((heading) => names.find((name) => heading.endsWith(` ${name}`)));
  const others = names.filter((name) => !sides.includes(name));
  return {
    ...scorecard,
    columns: [
      ...others.map(capitalize),
      ...headings.flatMap((it, at) => (sides[at] ? [capitalize(sides[at]), sideSubject] : it)),
    ],
    rows: scorecard.rows.map((row, index) => {
      const find = (name?: string) => systems[index]!.course.find((each) => each.name === name);
      const draw = (series?: OutcomeSeries, detail?: string): ScorecardCell | undefined =>
        series && { text: "", picture: createStrip(series, comparison), detail };
      const cells = row.cells.flatMap((cell, at) => {
        const series = find(sides[at]);
        const detail = series && describeShares(series, "late");
        return sides[at] ? [draw(series), cell && { ...cell, detail }] : [cell];
      });
      const strips = others
        .map(find)
        .map((it) => draw(it, it && describeShares(it, "unserved", "late")));
      return { ...row, cells: [...strips, ...cells] };
    }),
    legend: [
      { text: "Share of the requests, by the time when they were sent:" },
      ...listRequestOutcomes(comparison),
      ...(faults.length > 0 && !differsByCase ? [{ look: "fault", text: "fault" }] : []),
      ...(sides.some(Boolean)
        ? [{ text: "A side's figures count only the time of the partition." }]
        : []),
    ],
  };
}
