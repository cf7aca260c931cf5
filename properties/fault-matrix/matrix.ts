/** Combines the runs of a fault matrix into its cells, its outcome and its verdict. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { capitalize } from "../outcome/findings.ts";
import { describeNoneSeen } from "../outcome/standing-text.ts";
import { describeUnchecked } from "../outcome/unchecked-expectations.ts";
import type { OutcomeTone } from "../results/outcome-result.ts";
import type { UncheckedExpectation } from "../results/verdict.ts";
import { findMax, summarizeImpact } from "./cell-summary.ts";
import {
  type CellRun,
  cellClasses,
  type FaultMatrix,
  type MatrixCell,
  type MatrixPlan,
  type ZoneImpact,
} from "./matrix-types.ts";
import { estimateDowntime } from "./yearly-downtime.ts";

export const healthyRow = "no fault";

export function getCellTone({ class: name, verdict }: MatrixCell): OutcomeTone {
  if (verdict === "broken" || name === "loses-writes") return "bad";
  return name === "unknown" ? name : name === "no-effect" ? "good" : "degraded";
}

/** @param missing the number of planned runs that have no result */
export function summarizeMatrix(
  plan: MatrixPlan,
  runs: readonly CellRun[],
  missing = 0,
): FaultMatrix {
  const byColumn = [...groupBy(runs, ({ cell }) => cell.column).values()];
  const cells = byColumn.flatMap(summarizeColumn).sort(bySeverity);
  const columns = [...new Set(plan.cells.map(({ column }) => column))];
  const name = ({ row, column }: MatrixCell) =>
    `${row}${columns.length > 1 ? ` for "${column}"` : ""}`;
  const { failureRates } = plan;
  const isComplete =
    missing === 0 &&
    runs.every(({ impact }) => impact?.clients.every(({ state }) => state !== "unknown"));

  const verdict =
    cells[0]?.verdict === "broken" ? "broken" : missing > 0 ? "unknown" : cells[0]!.verdict;
  const [offender, ...others] = cells.filter((each) => each.verdict === verdict && each.reason);
  const required = [...new Set(runs.flatMap(({ cell }) => (cell.isRequired ? cell : [])))];
  const gated = [...new Set(required.map(({ column }) => `"${column}"`))];
  const survival = `survives holds for ${countOf(required.length, "cell")}${gated.length < columns.length ? ` of ${gated.join(", ")}` : ""}, and `;
  const sentence = offender
    ? `${name(offender)}: ${offender.reason}${others.length > 0 ? ` (and ${countOf(others.length, "more cell")})` : ""}.`
    : missing > 0
      ? `the results lack ${countOf(missing, "run")}.`
      : `${required.length > 0 ? survival : ""}no check failed in ${countOf(runs.length, "run")}.${qualifySurvival(runs, columns.length > 1)}`;
  return {
    verdict,
    sentence: sentence + describeUnchecked(listUndecided(plan, runs)),
    outcome: describeOutcome(cells, name, missing),
    columns,
    cells,
    ...(failureRates &&
      isComplete && { downtime: byColumn.flatMap((each) => estimateDowntime(each, failureRates)) }),
    ...(plan.brief && { setup: plan.brief.setup }),
    notes: plan.notes,
  };
}

/** A guarantee of the system can decide an expectation that the cells lack. */
const listUndecided = ({ unchecked = [] }: MatrixPlan, runs: readonly CellRun[]) =>
  unchecked.flatMap((each): UncheckedExpectation[] => {
    const { length } = runs.filter(({ evidence }) => !evidence?.checks.includes(each.name));
    if (each.isOmitted || length === runs.length) return [each];
    return length > 0 ? [{ ...each, scope: countOf(length, "run") }] : [];
  });

/** Names the columns in which writes survived without a guarantee. */
function qualifySurvival(runs: readonly CellRun[], namesColumns: boolean): string {
  const lucky = runs.filter(
    ({ cell, facts }) => cell.isRequired && facts?.notGuaranteed?.durability,
  );
  return [...groupBy(lucky, ({ cell }) => cell.column)]
    .map(
      ([column, [first]]) =>
        ` Lost writes${namesColumns ? ` in "${column}"` : ""}: ${describeNoneSeen(first!.facts!.notGuaranteed!.durability!)}.`,
    )
    .join("");
}

function summarizeColumn(runs: readonly CellRun[]): readonly MatrixCell[] {
  const rows = [...groupBy(runs, ({ cell }) => cell.row).values()];
  const usual = new Map(
    runs.flatMap((it) => (it.cell.row === healthyRow ? [[it.seed, it.impact]] : [])),
  );
  const cells = rows.map(
    (all) =>
      all
        .map((run): MatrixCell => {
          const {
            cell: { file, text, column, row, machine, role, parts, isSimultaneous },
            evidence: _,
            ...result
          } = run;
          const summary = summarizeImpact(run, usual.get(run.seed));
          return {
            column,
            row,
            machine,
            role,
            parts,
            isSimultaneous,
            ...summary,
            ...result,
            file,
            text,
          };
        })
        .sort(bySeverity)[0]!,
  );
  return cells.map((each) => {
    const { parts } = each;
    const singles = cells.filter(({ row }) => parts.some((part) => part.row === row));
    return parts.length < 2 ? each : { ...each, isWorseThanParts: isWorse(each, singles) };
  });
}

const getRank = (cell: MatrixCell): number => cellClasses.indexOf(cell.class);
const listClients = ({ impact }: MatrixCell) => impact?.clients ?? [];

const byImpact = (one: MatrixCell, other: MatrixCell): number =>
  [
    getRank,
    (cell: MatrixCell) => cell.impact?.lost ?? 0,
    (cell: MatrixCell) =>
      listClients(cell).reduce(
        (sum, { share = 0, state }) => sum + (state === "clients-down" ? 1 : share),
        0,
      ) * Number(cell.class === "unavailable"),
    (cell: MatrixCell) => findMax(listClients(cell), "recovery"),
  ].reduce((order, measure) => order || measure(other) - measure(one), 0);

const verdicts = ["broken", "unknown", "holds"];

const bySeverity = (one: MatrixCell, other: MatrixCell): number =>
  verdicts.indexOf(one.verdict) - verdicts.indexOf(other.verdict) || byImpact(one, other);

/** A second failover is not news, but a failed check, a loss, or lasting harm to further clients is. */
function isWorse(pair: MatrixCell, parts: readonly MatrixCell[]): boolean {
  const isNew = ({ zone, access, share }: ZoneImpact): boolean =>
    share !== undefined &&
    !parts
      .flatMap(listClients)
      .some(
        (it) =>
          it.zone === zone &&
          it.access === access &&
          Math.floor(it.share ?? -1) >= Math.floor(share),
      );
  const getLost = ({ impact }: MatrixCell) => impact?.lost ?? 0;
  return (
    pair.verdict !== "holds" ||
    listClients(pair).some(isNew) ||
    parts.every((each) => getLost(pair) > 2 * getLost(each)) ||
    (pair.class !== "recovers" && parts.every((each) => getRank(pair) > getRank(each)))
  );
}

/**
 * Harm without any fault comes first, because every other cell includes it. The runs that finished
 * can show harm, but only all of them together can show that there is none.
 */
function describeOutcome(
  cells: readonly MatrixCell[],
  name: (cell: MatrixCell) => string,
  missing: number,
): FaultMatrix["outcome"] {
  const harmful = cells.filter((each) => each.class !== "no-effect").sort(byImpact);
  const single =
    harmful.find((each) => each.row === healthyRow && each.class !== "unknown") ??
    harmful.find((each) => each.isWorseThanParts === undefined);
  const pairs = harmful.filter((each) => each.isWorseThanParts);
  const gap = cells.every(({ row }) => row === healthyRow)
    ? "no fault was tried"
    : missing > 0 && `the results lack ${countOf(missing, "run")}`;
  const scope = missing > 0 ? " so far" : "";
  // The symbol of the outcome must have its cause in the label.
  const worse =
    single?.row === healthyRow &&
    getCellTone(single) !== "bad" &&
    harmful.find((each) => each.isWorseThanParts === undefined && getCellTone(each) === "bad");
  const clauses = [
    single
      ? `${single.row === healthyRow ? "clients are affected even with" : `the worst single fault${scope} is the`} ${name(single)} (${single.summary})`
      : gap
        ? `the effect of faults is unknown, because ${gap}`
        : "no single fault that was tried affects the clients",
    worse && `The worst single fault${scope} is the ${name(worse)} (${worse.summary})`,
    pairs[0] && `The worst pair${scope} is the ${name(pairs[0])} (${pairs[0].summary})`,
  ];
  const tones = [...cells.map(getCellTone), gap && "unknown"];
  return {
    tone:
      (["bad", "degraded", "unknown", "good"] as const).find((it) => tones.includes(it)) ??
      "unknown",
    label: capitalize(clauses.filter(Boolean).join(". ")),
  };
}
