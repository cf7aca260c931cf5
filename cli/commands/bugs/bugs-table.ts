import type { SearchCost } from "../../../scenarios/engine/bug-search/bug-report.ts";
import { countText, lengthText } from "../../../sim/parts/text/number-text.ts";
import { type Cell, type Paint, table } from "../../terminal/terminal.ts";
import type { NamedReport } from "./bugs-verdict.ts";

/** Renders one row per bug. `maxSeeds` is the seed limit of each search. */
export function renderBugsTable(
  reports: readonly NamedReport[],
  maxSeeds: number,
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
    "requests",
    "faults",
    "within",
    "caught by",
  ];
  return table(
    [
      head.map((text) => ({ text, paint: paint.dim })),
      ...reports.map((each) => createRow(each, maxSeeds, paint)),
    ],
    width,
  );
}

/**
 * `reproduction` is the search with the bug's own scenario, `priorities` is the search with random
 * scheduling priorities, and `everyOrder` is the exhaustive search of event orderings.
 */
function createRow(report: NamedReport, maxSeeds: number, paint: Paint): readonly Cell[] {
  const { bug, reproduction, everyOrder, shrunk, falseAlarms } = report;
  const isCaughtCleanly = reproduction.seeds !== null && falseAlarms.length === 0;
  return [
    { text: bug, ...(isCaughtCleanly ? {} : { paint: paint.verdict.broken }) },
    { text: formatSeeds(reproduction, maxSeeds) },
    ...[report.randomFaults, report.priorities, report.guided].map((searchCost) => ({
      text: searchCost === null ? "–" : formatSeeds(searchCost, maxSeeds),
    })),
    { text: everyOrder?.states == null ? "–" : countText(everyOrder.states) },
    { text: reproduction.events === null ? "–" : countText(reproduction.events) },
    { text: shrunk === null ? "–" : countText(shrunk.operations) },
    { text: shrunk === null ? "–" : countText(shrunk.faults) },
    { text: shrunk === null ? "–" : lengthText(shrunk.length) },
    { text: listFailedChecks(report) },
  ];
}

/** Formats the seeds needed to find a bug: "3", or "> 20" if it was not found. */
const formatSeeds = ({ seeds }: SearchCost, maxSeeds: number): string =>
  seeds === null ? `> ${countText(maxSeeds)}` : countText(seeds);

/**
 * Lists the check that must catch the bug, the other checks that catch it, and the checks that fail
 * even without the bug.
 */
const listFailedChecks = ({
  caughtBy,
  alsoBroken,
  falseAlarms,
}: NamedReport): readonly string[] => [
  caughtBy,
  ...alsoBroken,
  ...falseAlarms.map((name) => `${name} (fails without the bug!)`),
];
