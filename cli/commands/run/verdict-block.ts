import { describeRunEvidence } from "../../../properties/evidence.ts";
import {
  countOf,
  countText,
  instantText,
  measureText,
  valueText,
} from "../../../properties/number-text.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../../properties/result.ts";
import { printable } from "../../terminal/printable.ts";
import {
  type Cell,
  fields,
  indented,
  type Paint,
  shape,
  table,
  widest,
} from "../../terminal/terminal.ts";
import { chiefMeasures } from "./chief-measures.ts";

interface Look {
  readonly paint: Paint;
  readonly width: number;
  /** Every check and every figure, not only those that say something about this run. */
  readonly verbose: boolean;
}

/** Every case with its checks and its measures. */
export const verdictBlock = (result: RunResult, look: Look): string =>
  result.cases.map((each) => caseBlock(each, result.figures ?? [], look)).join("\n");

/** "verdict: holds — no acknowledged write was lost" */
export const verdictLine = ({ verdict, sentence, cause }: RunResult, paint: Paint): string =>
  `verdict: ${paint.verdict[verdict](paint.bold(verdict))} — ${printable(cause === undefined ? sentence : `${sentence} ${cause}`)}\n`;

function caseBlock(result: CaseResult, figures: readonly string[], look: Look): string {
  const { paint, width, verbose } = look;
  const { name, verdict, sentence, properties, measures, evidence, warnings = [] } = result;
  const mark = paint.verdict[verdict](`${shape[verdict]} ${verdict}`);
  const head = ["check", "expected", "found", "checked", "reason"].map((text) => ({
    text,
    paint: paint.dim,
  }));
  const rows = verbose ? properties : gathered(properties);
  const checks = table([head, ...rows.map((each) => checkRow(each, paint))], width - 2);
  const shown = verbose ? measures : chiefMeasures(measures, figures);
  const left = Object.keys(measures).filter(
    (each) => !(each in shown) && !inTheTable.has(each),
  ).length;
  return [
    `${paint.bold(printable(name))}  ${mark}\n`,
    indented(table([[{ text: sentence }]], width - 2)),
    ...warnings.map((text) =>
      indented(table([[{ text: `warning: ${text}`, paint: paint.verdict.unknown }]], width - 2)),
    ),
    "\n",
    indented(checks),
    evidence === undefined ? "" : `\n${indented(fields(describeRunEvidence(evidence), width - 2))}`,
    "\n",
    indented(measureTable(shown, width - 2)),
    indented(aroundFaults(measures, paint, width - 2)),
    left === 0 ? "" : `  ${paint.dim(`${countOf(left, "more figure")} with --verbose`)}\n`,
  ].join("");
}

type Row = Pick<
  PropertyResult,
  "name" | "expected" | "verdict" | "checked" | "reason" | "at" | "operations"
>;

/** What is watched in every run, and held as always, is one row: the others are this run's own. */
function gathered(properties: readonly PropertyResult[]): readonly Row[] {
  const usual = properties.filter(
    ({ kind, expected, verdict }) =>
      kind === "invariant" && expected === "holds" && verdict === "holds",
  );
  if (usual.length < 2) return properties;
  return [
    ...properties.filter((each) => !usual.includes(each)),
    {
      name: `${usual.length} invariants`,
      expected: "holds",
      verdict: "holds",
      checked: usual.reduce((sum, { checked }) => sum + checked, 0),
      reason: "at every event that concerns them",
      at: undefined,
      operations: [],
    },
  ];
}

/** In two columns where there is room, down the first and then down the second: all are short. */
function measureTable(measures: CaseResult["measures"], width: number): string {
  const cells = Object.entries(measures).map(([name, measure]) => [
    { text: name },
    { text: valueText(name, measure) },
  ]);
  const pair = widest(cells, 0) + widest(cells, 1) + 4;
  if (2 * pair > width + 2) return table(cells, width);
  const half = Math.ceil(cells.length / 2);
  const none = [{ text: "" }, { text: "" }];
  const rows = cells
    .slice(0, half)
    .map((left, index) => [...left, ...(cells[half + index] ?? none)]);
  return table(rows, width);
}

/** The kinds of requests that have latencies of their own, by the names of those figures. */
export const requestKinds = {
  write: "writes",
  strongRead: "strong reads",
  eventualRead: "eventual reads",
};

const when = ["Before", "During", "After"].map((each) => `Latency${each}FaultsP99`);
const inTheTable = new Set(
  Object.keys(requestKinds).flatMap((kind) => when.map((name) => kind + name)),
);

/** What a fault does to those who wait; nothing for a run without one. */
function aroundFaults(measures: CaseResult["measures"], paint: Paint, width: number): string {
  const rows = Object.entries(requestKinds)
    .map(([kind, text]) => ({ text, found: when.map((name) => measures[`${kind}${name}`]) }))
    .filter(({ found }) => found.some((measure) => measure !== undefined))
    .map(({ text, found }) => [text, ...found.map((each) => (each ? measureText(each) : "–"))]);
  if (rows.length === 0) return "";
  const head = ["p99 latency", "before faults", "during", "after"];
  const cells = rows.map((row) => row.map((text) => ({ text })));
  return `\n${table([head.map((text) => ({ text, paint: paint.dim })), ...cells], width)}`;
}

function checkRow(property: Row, paint: Paint): readonly Cell[] {
  const { name, expected, verdict, checked } = property;
  // A control run is meant to break: what is painted is whether it came out as expected.
  const colour = verdict === expected ? "holds" : verdict === "holds" ? "broken" : verdict;
  return [
    { text: name },
    { text: expected },
    { text: `${shape[verdict]} ${verdict}`, paint: paint.verdict[colour] },
    { text: countText(checked) },
    { text: reasonOf(property) },
  ];
}

/** The reason, with the instant and the operations that show it, where there are any. */
function reasonOf({ at, reason, operations, verdict }: Row): string {
  const when = at === undefined ? "" : `at ${instantText(at, 6)}: `;
  const shown = operations.slice(0, 4).map((request) => `r${request}`);
  const more = operations.length > 4 ? ` and ${operations.length - 4} more` : "";
  const which = verdict === "holds" || shown.length === 0 ? "" : ` (${shown.join(", ")}${more})`;
  return `${when}${reason}${which}`;
}
