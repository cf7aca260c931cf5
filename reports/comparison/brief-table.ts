/** The main table of a comparison. A cell has one value, and its qualification is a note. */

import { countStaleSample, formatShare } from "../../properties/facts/small-samples.ts";
import {
  createUnservedColumn,
  findLongestOutage,
  formatOutageBounds,
  listUnservedColumns,
} from "../../properties/outcome/availability-cells.ts";
import { isAvailableOnAllSides } from "../../properties/outcome/cap.ts";
import { namedColumns, standardColumns } from "../../properties/outcome/case-cells.ts";
import { describeCaseOutcome } from "../../properties/outcome/case-outcome.ts";
import { describeStaleness, getOutageBounds } from "../../properties/outcome/fact-text.ts";
import { lowerFirst } from "../../properties/outcome/findings.ts";
import { describeStaleQueries } from "../../properties/outcome/query-text.ts";
import {
  isProblem,
  omitColumns,
  type Scorecard,
  type ScorecardCell,
} from "../../properties/outcome/scorecard.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import type { MeasuredCase } from "../../properties/results/run-result.ts";
import { groupByCap, wasPartitioned } from "./cap-groups.ts";
import { dependsOnAssumption, describeLevels } from "./scorecard.ts";
import { addStrips } from "./strips.ts";

interface BriefCell extends ScorecardCell {
  readonly note?: string | undefined;
}

interface BriefColumn {
  readonly heading: string;
  /** Shortens the cell of the full scorecard. */
  readonly shorten: (cell: ScorecardCell, system: ComparedSystem) => BriefCell;
}

const { requestsFailed, longestOutage, consistency, lost, throttling } = standardColumns;

/** Long enough for "80 of 99 still waiting" and "not linearizable*". */
const maxCellLength = 22;

/**
 * Shortens the full scorecard, and also returns the columns that it omits and each system's notes.
 *
 * @param isPage long cells wrap instead of becoming notes, and each row has strips and a title
 */
export function createBriefTable(scorecard: Scorecard, comparison: Comparison, isPage = false) {
  const { systems } = comparison;
  const compared = systems.filter((_, index) => !scorecard.rows[index]!.absence);
  const results = compared.map(({ result }) => result!);
  const sides = listUnservedColumns(results)
    .map(({ heading }) => heading)
    .filter((heading) => scorecard.columns.includes(heading));
  const others =
    sides.length === 0
      ? scorecard.columns
      : selectPartitionColumns(scorecard, { ...comparison, systems: compared });
  const columns = [...new Set([...sides, ...others])].flatMap((heading) =>
    listBriefColumns(heading, results, isPage).map((column) => ({
      ...column,
      source: scorecard.columns.indexOf(heading),
    })),
  );
  const rows = scorecard.rows.map((row, index) => ({
    ...row,
    ...(isPage && { detail: describeLevels(systems[index]!) }),
    cells: columns.map(({ source, shorten }) => {
      const cell = row.cells[source];
      const short = cell && shorten(cell, systems[index]!);
      return short && isPage ? toPlainCell(short) : short;
    }),
  }));
  const table: Scorecard = {
    ...scorecard,
    notes: [],
    ...nameSides(
      columns.map(({ heading }) => heading),
      sides,
    ),
    rows,
    hasUnwrappedCells: true,
    requiredColumns: sides.length,
  };
  const listNotes = (system: ComparedSystem): readonly string[] => {
    const { cells, absence } = rows[systems.indexOf(system)]!;
    const violations = !absence && describeCaseOutcome(system.result!).otherViolations;
    return [
      ...(!absence && isAvailableDespiteFailures(system.result!)
        ? ["available, as no outage lasted to the partition's end"]
        : []),
      ...cells.flatMap((cell) => cell?.note ?? []),
      ...(violations ? [lowerFirst(violations.text)] : []),
    ];
  };
  const omitted = listOtherColumns(
    scorecard,
    columns.map(({ source }) => source),
  );
  const group = (each: Scorecard) =>
    groupByCap(each, systems, isPage && !comparison.differsByCase ? getTitle : undefined);
  return {
    table: isPage ? group(addStrips(table, comparison)) : group(table),
    omitted: omitted.columns.length === 0 ? [] : [group(omitted)],
    listNotes,
  };
}

/** The page's details have the qualifications of each cell. */
const toPlainCell = ({ tone, text, brief, note }: BriefCell): BriefCell => ({
  tone,
  text: brief ?? lowerFirst(text),
  note,
});

/** A row's detail has the level, so a name such as "mongodb:w:1" needs only its database. */
function getTitle({ name, setup }: ComparedSystem): string {
  const { database = "" } = setup?.simulated ?? {};
  const [, system] = /^([a-z]+)(:\S+)?$/.exec(name) ?? [];
  return system && database.toLowerCase().startsWith(system) ? database : name;
}

function isAvailableDespiteFailures(result: MeasuredCase): boolean {
  const { facts } = result;
  const counts = facts.sides?.flatMap(({ reads, writes }) => [reads, writes]) ?? [];
  return isAvailableOnAllSides(facts) === true && counts.some(({ sent, served }) => served < sent);
}

function listOtherColumns(scorecard: Scorecard, indexes: readonly number[]): Scorecard {
  const others = omitColumns(scorecard, (at) => indexes.includes(at));
  return { ...others, hasUnwrappedCells: true, requiredColumns: others.columns.length };
}

/** The shares of the sides replace the outages and failures that only a network partition explains. */
function selectPartitionColumns({ columns }: Scorecard, { systems, faults }: Comparison) {
  const hasOtherOutage = columns.includes(longestOutage.heading);
  const showsFailures = hasOtherOutage || faults.length > 1 || !systems.every(wasPartitioned);
  const kept = Object.values(standardColumns).filter(
    (it) => showsFailures || it !== requestsFailed,
  );
  return columns.filter((heading) => kept.some((column) => column.heading === heading));
}

const positions = ["majority", "minority"];

/** The usual two sides share a heading, which lets the table fit in 80 columns. */
function nameSides(columns: readonly string[], sides: readonly string[]) {
  const usual = positions.map((position) => createUnservedColumn(`, ${position} side`).heading);
  if (sides.join() !== usual.join()) return { columns };
  return {
    columns: [...positions, ...columns.slice(positions.length)],
    sharedHeading: { text: "not served on side", span: positions.length },
  };
}

function listBriefColumns(
  heading: string,
  results: readonly MeasuredCase[],
  isPage: boolean,
): readonly BriefColumn[] {
  if (heading === longestOutage.heading) return [{ heading, shorten: shortenOutage }];
  const stale = heading === consistency.heading ? listStaleColumns(results) : [];
  if (stale.length > 0) return stale;
  const isSentence = [consistency, lost].some((each) => each.heading === heading);
  const shorten: BriefColumn["shorten"] = (cell, system) => {
    const text = cell.brief ?? lowerFirst(cell.text);
    if (text.length > maxCellLength && !isPage)
      return {
        tone: cell.tone,
        text: "see note",
        note: isSentence ? text : `${lowerFirst(heading)}: ${text}`,
      };
    const { requests } = system.result!.facts;
    const isPredicted =
      heading === throttling.heading && isProblem(cell) && !requests?.throttledAttempts;
    return isPredicted ? { ...cell, note: cell.detail } : cell;
  };
  return [{ heading, shorten }];
}

function shortenOutage(cell: ScorecardCell, system: ComparedSystem): BriefCell {
  const outage = findLongestOutage(system.result!.facts);
  if (outage === undefined) return cell;
  const [text, whole] = [formatOutageBounds(getOutageBounds(outage)), lowerFirst(cell.text)];
  return { ...cell, text, note: text === whole ? undefined : `write outage ${whole}` };
}

function describeStaleReads(result: MeasuredCase): ScorecardCell | undefined {
  const { staleness, linearizability } = result.facts;
  if (staleness?.share)
    return { tone: "degraded", text: formatShare(staleness.share, countStaleSample(result.facts)) };
  const isFresh =
    staleness || linearizability?.verdict === "holds" || result.measures.staleReads?.value === 0;
  return isFresh ? { text: "None" } : undefined;
}

/** Replaces the sentence about consistency with the measured staleness, if the workload has any. */
function listStaleColumns(results: readonly MeasuredCase[]): readonly BriefColumn[] {
  const reads = { heading: "Stale reads", describe: describeStaleReads };
  const queries = namedColumns.get("staleQueries")!;
  const hasQueries = results.some(queries.describe);
  const showsReads = results
    .map(({ facts }) => facts)
    .some(({ staleness }) => (hasQueries ? staleness?.share : staleness));
  return [...(showsReads ? [reads] : []), ...(hasQueries ? [queries] : [])].map(
    ({ heading, describe }) => ({
      heading,
      shorten(cell, system) {
        const result = system.result!;
        const stale = describe(result) ?? { text: "–" };
        const mark = isProblem(cell) && dependsOnAssumption(system, consistency) ? "*" : "";
        const note = qualifyStaleness(result);
        return {
          ...stale,
          ...(isProblem(stale) && { tone: cell.tone, text: stale.text + mark }),
          note: note && note + mark,
        };
      },
    }),
  );
}

/** Returns what the number of stale reads does not say about consistency. */
function qualifyStaleness(result: MeasuredCase): string | undefined {
  const { tone, detail, notGuaranteed, ...entry } = describeCaseOutcome(result).consistency!;
  const text = lowerFirst(entry.text);
  if (tone === "good")
    return notGuaranteed ? `${text}, but not guaranteed` : detail && `${text} (${detail})`;
  const { staleness, queries = [] } = result.facts;
  const shown = [staleness && describeStaleness(staleness), ...queries.map(describeStaleQueries)];
  return shown.includes(text) ? undefined : text;
}
