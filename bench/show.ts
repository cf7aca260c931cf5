/** Formats benchmark results as a text table or as a JSON document. */

import { availableParallelism, cpus, loadavg } from "node:os";
import { type Paint, renderFields, table } from "../cli/terminal/terminal.ts";
import { plainText } from "../sim/parts/text/number-text.ts";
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
  results: readonly BenchmarkResult[],
): string {
  const all = results.map((result) => ({
    name: result.name,
    value: result.value,
    unit: result.unit,
    goal: result.goal ?? null,
    ratio: result.ratio ?? null,
    ratioTo: result.ratioTo ?? null,
    atReference: result.atReference ?? null,
    repetitions: result.repetitions,
    reached: isReached(result) ?? null,
    notes: result.notes ?? [],
  }));
  return `${JSON.stringify({ machine, figures: all }, undefined, 2)}\n`;
}

/** Parses the output of `formatResultsJson`. */
export function parseResultsJson(json: string): BenchmarkResult[] {
  const { figures } = JSON.parse(json) as { readonly figures: readonly object[] };
  return figures.map((result) => {
    const present = Object.entries(result).filter(([, value]) => value !== null);
    return Object.fromEntries(present) as unknown as BenchmarkResult;
  });
}

export function formatResultsTable(
  machine: MachineInfo,
  results: readonly BenchmarkResult[],
  paint: Paint,
  width: number,
): string {
  const head = ["figure", "value", "unit", "ratio", "to", "at reference", "goal", ""];
  const rows = results.map((result) => [
    { text: result.name },
    { text: plainText(result.value) },
    { text: result.unit },
    { text: result.ratio?.toFixed(3) ?? "" },
    { text: result.ratioTo ?? "" },
    { text: result.atReference === undefined ? "" : plainText(result.atReference) },
    { text: result.goal === undefined ? "" : formatGoal(result.goal) },
    reachedCell(result, paint),
  ]);
  const notes = results.flatMap(({ name, notes = [] }) =>
    notes.map((note): [string, string] => [name, note]),
  );
  // A "hold" is one pop and one push on a binary heap. Holds per second measure a machine's speed.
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

function reachedCell(result: BenchmarkResult, paint: Paint) {
  const reached = isReached(result);
  if (reached === undefined) return { text: "" };
  // `verdict.holds` is the color of a check that passed.
  if (reached) return { text: "reached", paint: paint.verdict.holds };
  const { atReference = Number.NaN } = result;
  return isReached({ ...result, value: atReference })
    ? { text: "missed; reached at reference speed", paint: paint.verdict.unknown }
    : { text: "missed", paint: paint.verdict.broken };
}
