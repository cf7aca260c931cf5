/** The grid of a fault matrix, for the terminal and the page. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import { formatCapLabel } from "../outcome/cap.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../outcome/scorecard.ts";
import { abbreviateCell, listCutOff, listDamage, stopsMinority } from "./brief-cell.ts";
import { getCellTone, healthyRow } from "./matrix.ts";
import { type FaultMatrix, type MatrixCell, machineFaultNouns } from "./matrix-types.ts";

/**
 * `main` has the faults with an effect and the pairs that are worse than their parts. `brief` has
 * one row for each group of similar ones, and short cells with their own notes for the terminal.
 */
export function createMatrixScorecards(
  { cells, columns, notes, downtime }: FaultMatrix,
  formatReplay?: (cell: MatrixCell) => string,
): Record<"main" | "brief" | "others", Scorecard> {
  const cpColumns = columns.filter((name) => {
    const divided = cells.filter((each) => each.column === name && listCutOff(each).length > 0);
    return divided.some(({ cap }) => cap?.text === "CP") && divided.every(stopsMinority);
  });
  const healthy = cells.filter(({ row }) => row === healthyRow);
  function toRow(similar: readonly (readonly MatrixCell[])[], isBrief = false): ScorecardRow {
    const own = similar[0]!;
    const [role, otherRole] = new Set(own.map((each) => each.role ?? ""));
    const toCell = (cell: MatrixCell): ScorecardCell => {
      const { summary, verdict, reason, cap } = cell;
      // A check's reason follows its label.
      const isStated = summary.split("; ").some((part) => reason?.endsWith(part));
      const failure = verdict === "holds" ? "" : ` (${verdict}${isStated ? "" : `: ${reason}`})`;
      const prefix = otherRole !== undefined && cell.role ? `(${cell.role}) ` : "";
      const usual = healthy.find(({ column }) => column === cell.column);
      const { text: abbreviated, omitted } = abbreviateCell(
        cell,
        cpColumns.includes(cell.column),
        usual,
      );
      const brief = prefix + abbreviated;
      const text = `${prefix}${cap ? `${formatCapLabel(cap.text)}: ` : ""}${summary}${failure}`;
      const replay = formatReplay && { file: cell.file, command: formatReplay(cell) };
      const shown = {
        tone: getCellTone(cell),
        text,
        brief,
        replay,
        ...(isBrief && omitted && { detail: omitted }),
      };
      if (
        verdict === "holds" &&
        shown.tone === "degraded" &&
        ["stale", "slow"].includes(cell.class)
      )
        return { ...shown, isTransient: true };
      if (cell.class !== "recovers" || verdict !== "holds") return shown;
      // A failover may also go unnoticed.
      const wasDegraded = cell.tone === "degraded" || cell.tone === "bad";
      return { ...shown, ...(wasDegraded ? { isTransient: true } : { tone: undefined }) };
    };
    return {
      name:
        nameSimilarRows(similar.map(([first]) => first!)) +
        (role && otherRole === undefined ? ` (${role})` : ""),
      cells: columns.map((name) => own.filter(({ column }) => column === name).map(toCell)[0]),
    };
  }
  const isPair = ([first]: readonly MatrixCell[]) => first!.isWorseThanParts !== undefined;
  const isNotable = (row: readonly MatrixCell[]) =>
    row.some((it) => it.isWorseThanParts ?? (it.class !== "no-effect" || it.verdict !== "holds"));
  const rows = [...groupBy(cells, ({ row }) => row).values()].sort(
    (one, other) => Number(isPair(one)) - Number(isPair(other)),
  );
  const others = rows.filter((row) => !isNotable(row));
  const [singles, pairs] = [
    others.filter((row) => !isPair(row) && row[0]!.row !== healthyRow),
    others.filter(isPair),
  ];
  const yearly = downtime?.map(
    ({ column, region, untilRepair, recovering }) =>
      `${formatYearly(untilRepair + recovering)}${columns.length > 1 ? ` for "${column}"` : ""}${region ? ` in ${region}` : ""}${untilRepair > 0 ? ` (${formatYearly(untilRepair)} of it until faults end)` : ""}`,
  );
  const sentences = [
    `${countOf(singles.length, "other fault")} had no effect on running clients.`,
    pairs.length > 0 &&
      `${countOf(pairs.length, "other pair")} caused no loss or lasting harm beyond their parts.`,
  ].filter((each) => typeof each === "string");
  const estimate = yearly?.length
    ? `Write downtime per year at your failure rates, if faults are independent: ${yearly.join("; ")}. It counts only outages, not scattered failures.`
    : [];
  const grid = { subject: "Fault", columns, notes: [sentences, estimate, notes].flat() };
  const scope =
    cpColumns.length < columns.length
      ? ` for ${joinWithAnd(cpColumns.map((name) => `"${name}"`))}`
      : "";
  const isAlwaysCp = cells.every(
    (each) => !cpColumns.includes(each.column) || (each.cap?.text ?? "CP") === "CP",
  );
  const legend =
    cpColumns.length > 0
      ? `A partitioned zone is unavailable until the fault ends${isAlwaysCp ? " (CP)" : ""}${scope}.`
      : [];
  const notable = rows.filter(isNotable);
  const groups = [...groupBy(notable, getSimilarityKey).values()];
  return {
    main: { ...grid, rows: notable.map((row) => toRow([row])) },
    brief: {
      ...grid,
      rows: groups.map((similar) => toRow(similar, true)),
      notes: [sentences, legend].flat(),
    },
    others: { ...grid, rows: others.map((row) => toRow([row])), notes: [] },
  };
}

/** Pairs can differ in their targets, and single faults in how the machine stops. */
function getSimilarityKey(row: readonly MatrixCell[]): string {
  const { parts, isSimultaneous, machine, row: name } = row[0]!;
  const kind = parts[0]?.kind;
  const isStop = kind === "crash" || kind === "pause" || kind === "isolate";
  const results = row.map(({ column, verdict, reason, summary, impact, cap }) => [
    cap,
    column,
    verdict,
    reason,
    parts.length > 1 ? [impact?.lost, impact?.clients.map((it) => [it.state, it.share])] : summary,
  ]);
  const subject = parts.length > 1 ? [kind, isSimultaneous] : isStop ? machine : name;
  return JSON.stringify([subject, results, row.map(listDamage)]);
}

function nameSimilarRows(cells: readonly MatrixCell[]): string {
  const { row, parts, machine } = cells[0]!;
  if (cells.length === 1) return row;
  if (parts.length > 1) return `${row} (and ${countOf(cells.length - 1, "similar pair")})`;
  const nouns = Object.entries(machineFaultNouns).flatMap(([kind, noun]) =>
    cells.some((each) => each.parts[0]!.kind === kind) ? noun : [],
  );
  return `${nouns.slice(0, -1).join(", ")} or ${nouns.at(-1)} of ${machine}`;
}

/** Returns a row of yearly downtime for each Region, or one row if there are no Regions. */
export const listYearlyRows = ({ columns, downtime = [] }: FaultMatrix): readonly ScorecardRow[] =>
  [...groupBy(downtime, ({ region = "" }) => region)].map(([region, own]) => ({
    name: `per year${region && ` in ${region}`}, at your rates`,
    cells: columns.map((name) => {
      const total = own.find(({ column }) => column === name);
      return total && { text: formatYearly(total.untilRepair + total.recovering) };
    }),
  }));

function formatYearly(time: number): string {
  if (time === 0) return "none seen";
  if (time < 120e6) return lengthText(Math.round(time));
  return time < 7_200e6 ? `${(time / 60e6).toFixed(1)} min` : `${(time / 3_600e6).toFixed(1)} h`;
}
