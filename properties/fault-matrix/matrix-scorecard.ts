/** The grid of a fault matrix, for the terminal and the page. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../outcome/number-text.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../outcome/scorecard.ts";
import { getCellTone, healthyRow } from "./matrix.ts";
import type { FaultMatrix, MatrixCell } from "./matrix-types.ts";

/** `main` has the faults with an effect and the pairs that are worse than their parts. */
export function createMatrixScorecards(
  { cells, columns, notes, downtime }: FaultMatrix,
  formatReplay?: (cell: MatrixCell) => string,
): Record<"main" | "others", Scorecard> {
  function toRow(own: readonly MatrixCell[]): ScorecardRow {
    const [role, otherRole] = new Set(own.map((each) => each.role ?? ""));
    const toCell = (cell: MatrixCell): ScorecardCell => {
      const { summary, verdict, reason } = cell;
      const failure =
        verdict === "holds" ? "" : ` (${verdict}${reason === summary ? "" : `: ${reason}`})`;
      const text = `${otherRole !== undefined && cell.role ? `(${cell.role}) ` : ""}${summary}${failure}`;
      const replay = formatReplay && { file: cell.file, command: formatReplay(cell) };
      // Only lasting harm stands out.
      const isBrief = cell.class === "recovers" && verdict === "holds";
      return { tone: isBrief ? undefined : getCellTone(cell), text, brief: text, replay };
    };
    return {
      name: own[0]!.row + (role && otherRole === undefined ? ` (${role})` : ""),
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
      `${formatYearly(untilRepair + recovering)}${columns.length > 1 ? ` for "${column}"` : ""}${region ? ` in ${region}` : ""}${untilRepair > 0 ? ` (${formatYearly(untilRepair)} of it until repair)` : ""}`,
  );
  const sentences = [
    `${countOf(singles.length, "other fault")} had no effect on running clients.`,
    pairs.length > 0 &&
      `${countOf(pairs.length, "other pair")} caused no loss or lasting harm beyond their parts.`,
    yearly?.length &&
      `Write downtime per year at your failure rates, if faults are independent: ${yearly.join("; ")}.`,
  ].filter((each) => typeof each === "string");
  return {
    main: {
      subject: "Fault",
      columns,
      rows: rows.filter(isNotable).map(toRow),
      notes: [...sentences, ...notes],
    },
    others: { subject: "Fault", columns, rows: others.map(toRow), notes: [] },
  };
}

/** Keeps the first of the rows that have the same result and differ only in one respect. */
export function mergeSimilarRows(rows: readonly ScorecardRow[]): readonly ScorecardRow[] {
  const stop = /^(crash|pause|isolation) (?!.* crash)/;
  const getKey = ({ name, cells }: ScorecardRow): string => {
    const texts = cells.map((cell) => cell?.text ?? "");
    // Pairs can differ in their targets, and single faults in how the machine stops.
    return / crash /.test(name)
      ? [
          name.split(" ")[0],
          name.includes(", then"),
          ...texts.map((text) => text.replace(/;[^;]*stale.*/, "")),
        ].join()
      : [name.replace(stop, ""), ...texts].join();
  };
  return Array.from(groupBy(rows, getKey).values(), (same) => {
    const [first, ...others] = same as [ScorecardRow];
    const kinds = same
      .map(({ name }) => name.split(" ")[0])
      .join(", ")
      .replace(/, (\w+)$/, " or $1");
    if (stop.test(first.name)) return { ...first, name: first.name.replace(stop, `${kinds} `) };
    return others.length > 0
      ? { ...first, name: `${first.name} (and ${countOf(others.length, "similar pair")})` }
      : first;
  });
}

const formatYearly = (time: number): string =>
  time < 120e6 ? lengthText(Math.round(time)) : `${(time / 60e6).toFixed(1)} min`;
