/** Derives a sweep's study from its result lines, and prints it. */

import type { FaultMatrix } from "../../../properties/fault-matrix/matrix-types.ts";
import { resolveName } from "../../../properties/results/check-aliases.ts";
import type { FormatReplay, Study } from "../../../properties/results/study-result.ts";
import { StudyCollector } from "../../../properties/study/collector.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import type { SweepPlan } from "../../formats/sweep-plan.ts";
import { rejectUnknownMetrics } from "../../options/metric-names.ts";
import type { Io } from "../../terminal/io.ts";
import type { TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { createStudyText } from "../../terminal/study-text.ts";
import { formatReproCommand } from "./failure-groups.ts";
import { createMatrixText } from "./matrix-output.ts";

/** Returns undefined if no line has samples. */
export function collectStudy(plan: SweepPlan, lines: readonly SeedLine[]): Study | undefined {
  let collector: StudyCollector | undefined;
  for (const { scenario, seed, variant, samples: cases } of lines) {
    if (cases === undefined) continue;
    const { values = {}, baseline } = variant ?? {};
    collector ??= new StudyCollector(
      plan.matrix ? { file: plan.matrix.cells.map(({ file }) => file) } : plan.vary,
    );
    collector.add({ scenario, seed, cases, values, ...(baseline && { baseline }) });
  }
  const study = collector?.finish();
  return study && plan.interrupted ? markInterrupted(study) : study;
}

/** The runs that finished can show a problem, but not that the other runs have none. */
function markInterrupted(study: Study): Study {
  const { tone, label, detail } = study.outcome;
  if (tone !== "good") return study;
  return {
    ...study,
    outcome: {
      tone: "unknown",
      label: "The outcome is unknown, because some runs are missing",
      detail: `In the finished runs: ${[label, ...(detail ? [detail] : [])].join(". ")}`,
    },
  };
}

export const createReplayFormatter =
  (plan: SweepPlan): FormatReplay =>
  (point, seed) =>
    formatReproCommand({ scenario: point.scenario, seed, variant: point }, plan);

export type SweepLayoutOptions = Omit<Parameters<typeof createStudyText>[1], "formatReplay">;

/** Returns the layout of a fault matrix or a study, which is empty if the sweep measured nothing. */
export function createSweepLayout(
  plan: SweepPlan,
  study: Study | undefined,
  matrix: FaultMatrix | undefined,
  options: SweepLayoutOptions,
): TextLayout {
  if (matrix) return createMatrixText(matrix, plan.matrix!, options);
  return study
    ? createStudyText(study, { formatReplay: createReplayFormatter(plan), ...options })
    : {};
}

/** Returns the names in `--metrics` as the study has them, and warns about those that it lacks. */
export function resolveMetrics(io: Io, study?: Study, given?: readonly string[]) {
  const known = study?.points.flatMap(({ metrics }) => Object.keys(metrics)) ?? [];
  if (known.length > 0) rejectUnknownMetrics(given, known);
  const names = given?.map((name) => resolveName(name, known));
  for (const name of names?.filter((each) => !known.includes(each)) ?? [])
    io.err.write(`quorate: warning: no run measured ${printable(name)}\n`);
  return names;
}
