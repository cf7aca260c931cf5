import { countText, lengthText } from "../../../properties/number-text.ts";
import type { Effort } from "../../../scenarios/engine/bug-search/bug-report.ts";
import { type Cell, type Paint, table } from "../../terminal/terminal.ts";
import type { NamedReport } from "./bugs-verdict.ts";

/** A line for each bug. `most`: how many seeds a search had. */
export function bugsTable(
  reports: readonly NamedReport[],
  most: number,
  paint: Paint,
  width: number,
): string {
  if (reports.length === 0) return "";
  const head = [
    "bug",
    "seeds",
    "random",
    "pct",
    "guided",
    "states",
    "events",
    "asked",
    "faults",
    "within",
    "caught by",
  ];
  return table(
    [
      head.map((text) => ({ text, paint: paint.dim })),
      ...reports.map((each) => rowOf(each, most, paint)),
    ],
    width,
  );
}

function rowOf(report: NamedReport, most: number, paint: Paint): readonly Cell[] {
  const { bug, reproduction, everyOrder, shrunk, falseAlarms } = report;
  const isWell = reproduction.seeds !== null && falseAlarms.length === 0;
  return [
    { text: bug, ...(isWell ? {} : { paint: paint.verdict.broken }) },
    { text: seedsText(reproduction, most) },
    ...[report.randomFaults, report.priorities, report.guided].map((effort) => ({
      text: effort === null ? "–" : seedsText(effort, most),
    })),
    { text: everyOrder?.states == null ? "–" : countText(everyOrder.states) },
    { text: reproduction.events === null ? "–" : countText(reproduction.events) },
    { text: shrunk === null ? "–" : countText(shrunk.operations) },
    { text: shrunk === null ? "–" : countText(shrunk.faults) },
    { text: shrunk === null ? "–" : lengthText(shrunk.length) },
    { text: caughtText(report) },
  ];
}

/** "3", or "> 20" for what was not found. */
const seedsText = ({ seeds }: Effort, most: number): string =>
  seeds === null ? `> ${countText(most)}` : countText(seeds);

/** The check that must catch it, others that do so too, and what breaks without the bug. */
const caughtText = ({ caughtBy, alsoBroken, falseAlarms }: NamedReport): readonly string[] => [
  caughtBy,
  ...alsoBroken,
  ...falseAlarms.map((name) => `${name} (without the bug!)`),
];
