import type { SystemOverSeeds } from "../../../properties/comparison-result.ts";
import { countOf } from "../../../properties/number-text.ts";
import type { Verdict } from "../../../properties/property.ts";
import { checkResultLegend } from "../../../reports/comparison/check-names.ts";
import { describeExpectations, describeSetup } from "../../../reports/comparison/column-text.ts";
import { createSeedCollector } from "../../../scenarios/comparison/seed-statistics.ts";
import { worstVerdict } from "../../../scenarios/engine/runner/case-verdict.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createProgress } from "../../terminal/progress.ts";
import { createPaint, getOutputWidth, renderFields } from "../../terminal/terminal.ts";
import { seedComparisonToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { compareWithSeed } from "./run-comparison.ts";
import { decideComparison } from "./single-seed.ts";
import { renderColumnNotes, renderDifferencesTable, renderSeedsTable } from "./table.ts";

/**
 * Runs the comparison with every seed in a range, and prints the means with confidence intervals.
 */
export async function compareSeeds(
  io: Io,
  request: CompareRequest,
  { first, last }: SeedRange,
): Promise<ExitCode> {
  const { flags, scenario } = request;
  const collector = createSeedCollector();
  const progress = createProgress(io, true);
  let verdict: Verdict = "holds";
  const run = (index: number) =>
    compareWithSeed(request, first + index, (text) =>
      progress.show(() => `seed ${first + index} of ${first} to ${last}, ${text()}`),
    );
  const tasks = { kind: "seeds", input: request.input, count: last - first + 1, run } as const;
  for await (const comparison of runTasks(io, request.parallelism, tasks)) {
    collector.add(comparison);
    verdict = worstVerdict([verdict, decideComparison(comparison.systems)]);
  }
  progress.done();
  const results = collector.result();
  const replay = formatCompareReplay(request, "--seeds", `${first}..${last}`);
  if (flags.json) {
    io.out.write(`${printableJson(seedComparisonToJson(results, replay), 2)}\n`);
    return exitCode[verdict];
  }
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const [baseline, ...others] = results.systems;
  io.out.write(
    [
      renderFields(
        [
          ["scenario", scenario.name],
          ["question", scenario.question],
          ["seeds", `${first} to ${last}; parentheses show 95 % confidence intervals of the means`],
          ...(results.notes ?? []).map((note) => ["note", note] as const),
        ],
        width,
      ),
      "\n",
      renderSeedsTable(results, paint, width),
      others.length === 0
        ? ""
        : `\n${paint.bold(`difference from ${baseline!.name}, paired by seed`)}\n`,
      others.length === 0 ? "" : renderDifferencesTable(others, paint, width),
      `\n${renderFields([["results", checkResultLegend]], width)}`,
      `\n${renderColumnNotes(results.systems, listColumnNotes, paint, width)}`,
      `replay: ${printable(replay)}\n`,
    ].join(""),
  );
  return exitCode[verdict];
}

function listColumnNotes(system: SystemOverSeeds) {
  const { control } = system;
  const assumption =
    control &&
    `assumes ${control.setting}=${control.assumed}; on ${countOf(control.seeds, "seed")}, a violation disappears in a control run with ${control.value}`;
  return [
    ...describeSetup(system),
    ...(assumption ? [assumption] : []),
    ...describeExpectations(system.expectations),
  ];
}
