/** Puts the results of one run of the benchmarks into the manual's page on performance. */

import { plainText } from "../sim/parts/text/number-text.ts";
import type { Benchmark, BenchmarkResult } from "./benchmark.ts";
import type { MachineInfo } from "./show.ts";

export type BenchmarkRun = readonly [
  benchmark: Pick<Benchmark, "name" | "about">,
  results: readonly BenchmarkResult[],
];

const region = /(?<=<!-- figures -->\n).*(?=<!-- \/figures -->)/s;

/** More digits would only show the noise of the machine. */
const formatFigure = (value: number): string => plainText(Number(value.toPrecision(3)));

const formatRow = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;

function formatResult(result: BenchmarkResult): string {
  const { name, value, unit, ratio, ratioTo, atReference, notes = [] } = result;
  // A ratio to the bare heap only calibrates the machine, and means nothing to a reader.
  const relative =
    ratio === undefined || atReference !== undefined ? "" : `${formatFigure(ratio)} × ${ratioTo}`;
  return formatRow([name, `${formatFigure(value)} ${unit}`, relative, notes.join("; ")]);
}

const formatSection = ([{ name, about }, results]: BenchmarkRun): string =>
  [
    `### ${name}\n`,
    `${about[0]!.toUpperCase()}${about.slice(1)}.\n`,
    formatRow(["Figure", "Result", "Ratio", "Notes"]),
    formatRow(["---", "---", "---", "---"]),
    ...results.map(formatResult),
  ].join("\n");

/** @throws Error if the page has no region for the figures */
export function replaceFigures(
  page: string,
  { cpu, cores, node }: MachineInfo,
  options: string,
  runs: readonly BenchmarkRun[],
): string {
  if (!region.test(page)) throw new Error("the page has no <!-- figures --> region");
  const method = `Measured with \`npm run bench -- ${options}\` on Node ${node}, on ${cores} cores of this processor: ${cpu}.`;
  return page.replace(region, () => `${[method, ...runs.map(formatSection)].join("\n\n")}\n`);
}
