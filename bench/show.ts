/** Formats benchmark results as a text table or as a JSON document. */

import { availableParallelism, cpus, loadavg } from "node:os";
import { type Paint, renderFields, table } from "../cli/terminal/terminal.ts";
import { plainText } from "../properties/number-text.ts";
import { type BenchmarkResult, type Goal, isReached, referenceHolds } from "./benchmark.ts";

export interface MachineInfo {
  readonly cpu: string;
  readonly cores: number;
  readonly node: string;
  /**
   * The one-minute load average. If it exceeds the number of cores, the machine was busy and only
   * the ratios are reliable.
   */
  readonly load: number;
}

export const readMachineInfo = (): MachineInfo => ({
  cpu: cpus()[0]?.model.trim() ?? "unknown processor",
  cores: availableParallelism(),
  node: process.version,
  load: loadavg()[0]!,
});

export function formatResultsJson(
  machine: MachineInfo,
  figures: readonly BenchmarkResult[],
): string {
  const all = figures.map((figure) => ({
    name: figure.name,
    value: figure.value,
    unit: figure.unit,
    goal: figure.goal ?? null,
    ratio: figure.ratio ?? null,
    ratioTo: figure.ratioTo ?? null,
    atReference: figure.atReference ?? null,
    repetitions: figure.repetitions,
    reached: isReached(figure) ?? null,
    notes: figure.notes ?? [],
  }));
  return `${JSON.stringify({ machine, figures: all }, undefined, 2)}\n`;
}

/** Parses the output of `formatResultsJson`. */
export function parseResultsJson(json: string): BenchmarkResult[] {
  const { figures } = JSON.parse(json) as { readonly figures: readonly object[] };
  return figures.map((figure) => {
    const present = Object.entries(figure).filter(([, value]) => value !== null);
    return Object.fromEntries(present) as unknown as BenchmarkResult;
  });
}

export function formatResultsTable(
  machine: MachineInfo,
  figures: readonly BenchmarkResult[],
  paint: Paint,
  width: number,
): string {
  const head = ["figure", "value", "unit", "ratio", "to", "at reference", "goal", ""];
  const rows = figures.map((figure) => [
    { text: figure.name },
    { text: plainText(figure.value) },
    { text: figure.unit },
    { text: figure.ratio?.toFixed(3) ?? "" },
    { text: figure.ratioTo ?? "" },
    { text: figure.atReference === undefined ? "" : plainText(figure.atReference) },
    { text: figure.goal === undefined ? "" : formatGoal(figure.goal) },
    reachedCell(figure, paint),
  ]);
  const notes = figures.flatMap(({ name, notes = [] }) =>
    notes.map((note): [string, string] => [name, note]),
  );
  return [
    `${machine.cpu}, ${machine.cores} cores, node ${machine.node}, load ${machine.load.toFixed(1)}\n`,
    `"At reference" is the value scaled to a machine that runs ${plainText(referenceHolds)} bare-heap holds per CPU second.\n`,
    table([head.map((text) => ({ text, paint: paint.bold })), ...rows], width),
    ...(notes.length === 0 ? [] : [renderFields(notes, width)]),
  ].join("\n");
}

function formatGoal({ of, atLeast, atMost }: Goal): string {
  const prefix = of === "ratio" ? "ratio " : "";
  if (atLeast !== undefined) return `${prefix}≥ ${plainText(atLeast)}`;
  return `${prefix}≤ ${plainText(atMost ?? Number.NaN)}`;
}

function reachedCell(figure: BenchmarkResult, paint: Paint) {
  const reached = isReached(figure);
  if (reached === undefined) return { text: "" };
  if (reached) return { text: "reached", paint: paint.verdict.holds };
  const { atReference = Number.NaN } = figure;
  return isReached({ ...figure, value: atReference })
    ? { text: "missed; reached at reference speed", paint: paint.verdict.unknown }
    : { text: "missed", paint: paint.verdict.broken };
}
