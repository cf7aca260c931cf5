/** Formats the results of `quorate schedule` for the terminal and as JSON. */

import { countOf } from "../../../sim/parts/text/number-text.ts";
import type { Engine } from "../../../sim/systems/relational/isolation.ts";
import type { StatementStep, Step } from "../../../sim/systems/relational/schedules/notation.ts";
import type {
  ScheduleEvent,
  ScheduleResult,
  TableRow,
} from "../../../sim/systems/relational/schedules/player.ts";
import { renderColumns, widestCell } from "../../terminal/terminal.ts";

export interface ScheduleRun extends ScheduleResult {
  readonly engine: Engine;
  readonly isolation: string;
  readonly steps: readonly Step[];
  readonly initialRows: readonly TableRow[];
}

const engineNames = { postgresql: "PostgreSQL", mysql: "MySQL" } as const;

const formatRows = (rows: readonly TableRow[]): string =>
  rows.map(([key, value]) => `${key}=${value}`).join(",") || "no rows";

const formatTransactions = (numbers: readonly number[]): string =>
  numbers.map((number) => `T${number}`).join(", ");

function formatEvent({ request }: StatementStep, event: ScheduleEvent): string {
  if (event.status === "waits") return `waits for ${formatTransactions(event.blockers)}`;
  if (event.status === "failed") return event.error;
  if (request.kind === "commit") return "committed";
  if (request.kind === "abort") return "rolled back";
  const isRead = request.kind === "get" || request.kind === "scan";
  return isRead ? formatRows(event.rows) : countOf(event.rows.length, "row");
}

/** Lists the statements that were never sent, because an earlier one still waits. */
const listUnsentSteps = ({ steps, events }: ScheduleRun): number[] =>
  [...steps.keys()].filter(
    (index) => "request" in steps[index]! && !events.some(({ step }) => step === index),
  );

/** Columns never wrap, because that would cut off a long list of rows. */
function renderTable(lines: readonly (readonly (string | readonly string[])[])[]): string {
  const rows = lines.map((line) => line.map((text) => ({ text })));
  return renderColumns(
    rows,
    rows[0]!.map((_, column) => widestCell(rows, column) + 2),
  );
}

/** Renders one run in the order in which things happened. */
export function renderTimeline(run: ScheduleRun): string {
  const { engine, isolation, steps, events, rows, open, initialRows } = run;
  const lines = events.map((event, position) => {
    const step = steps[event.step] as StatementStep;
    const hasWaited = events.findIndex((each) => each.step === event.step) < position;
    return [step.text, hasWaited ? "(resumes)" : step.sql, formatEvent(step, event)];
  });
  const unsent = listUnsentSteps(run).map((index) => {
    const { text, sql } = steps[index] as StatementStep;
    return [text, sql, "not sent"];
  });
  return [
    `${engineNames[engine]}, ${isolation}, starting with ${formatRows(initialRows)}\n`,
    renderTable([["step", "SQL", "result"], ...lines, ...unsent]),
    `final rows: ${formatRows(rows)}\n`,
    open.length === 0 ? "" : `still open, so not in the final rows: ${formatTransactions(open)}\n`,
  ].join("");
}

/** Renders one column per isolation level, in the order in which the steps were written. */
export function renderLevels(runs: readonly ScheduleRun[]): string {
  const { engine, steps, initialRows } = runs[0]!;
  const lines = steps.map((step, index) => [
    step.text,
    ...runs.map(({ events }) => {
      if ("pause" in step) return "";
      const stepEvents = events.filter((event) => event.step === index);
      return stepEvents.length === 0
        ? "not sent"
        : stepEvents.map((event) => formatEvent(step, event));
    }),
  ]);
  const stillOpen = ["still open", ...runs.map(({ open }) => formatTransactions(open) || "none")];
  const rows = [
    ["step", ...runs.map(({ isolation }) => isolation)],
    ...lines,
    ["final rows", ...runs.map((run) => formatRows(run.rows))],
    ...(runs.some(({ open }) => open.length > 0) ? [stillOpen] : []),
  ];
  return `${engineNames[engine]}, starting with ${formatRows(initialRows)}\n${renderTable(rows)}`;
}

export function runToJson(run: ScheduleRun): unknown {
  const events = run.events.map((event) => {
    const { text, transaction, sql } = run.steps[event.step] as StatementStep;
    const rows = event.status === "done" && {
      rows: event.rows.map(([key, value]) => ({ key, value })),
    };
    return { ...event, ...rows, text, transaction, sql };
  });
  return {
    system: run.engine,
    isolation: run.isolation,
    events,
    unsent: listUnsentSteps(run),
    open: run.open,
    finalRows: Object.fromEntries(run.rows),
  };
}
