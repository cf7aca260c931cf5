/**
 * Computes the combined coverage of a sweep's runs. A coverage mark is a named point in protocol
 * code, reached by a call to `.mark("name")`. A feature is any distinct thing that a run reached,
 * such as a role transition or a mark under a fault.
 */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { countFeatures, extractMarks } from "../../../properties/coverage/features.ts";
import type { Coverage } from "../../../reports/sweep/coverage-summary.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import { keepNewFeatures } from "./finished-runs.ts";
import { listProgramFiles } from "./program-hash.ts";
import { sortInPlanOrder } from "./results-file.ts";

const markCallPattern =
  /\.mark\(\s*(?:"([^"]+)"|[^;"]*(?:"[^"]+"[^;"]*)?\? "([^"]+)" : "([^"]+)")/g;

/**
 * Returns the coverage marks in the protocol source code that are not in `reachedMarks`. Considers
 * only folders with at least one reached mark, because the runs did not exercise the others at all.
 * Marks whose names are computed at runtime are not found.
 */
function findUnreachedMarks(reachedMarks: ReadonlySet<string>): readonly string[] {
  const protocols = fileURLToPath(new URL("../../../sim/", import.meta.url));
  const folders = new Map<string, string[]>();
  for (const file of listProgramFiles(protocols)) {
    const marks = [...readFileSync(join(protocols, file), "utf8").matchAll(markCallPattern)];
    const names = marks.flatMap(([, ...found]) => found.filter((name) => name !== undefined));
    folders.set(dirname(file), [...(folders.get(dirname(file)) ?? []), ...names]);
  }
  const exercised = [...folders.values()].filter((marks) =>
    marks.some((mark) => reachedMarks.has(mark)),
  );
  return [...new Set(exercised.flat())].filter((mark) => !reachedMarks.has(mark)).sort();
}

export function computeCoverage(lines: readonly SeedLine[]): Coverage {
  const inOrder = keepNewFeatures(sortInPlanOrder(lines));
  const features = inOrder.flatMap(({ reached: exercised = [] }) => exercised);
  const lastNew = inOrder.findLastIndex(({ reached: exercised = [] }) => exercised.length > 0);
  return {
    features: features.length,
    ...countFeatures(features),
    plateau: inOrder.length - 1 - lastNew,
    marksNeverLeft: findUnreachedMarks(extractMarks(features)),
    sometimes: countSometimes(lines),
  };
}

function countSometimes(lines: readonly SeedLine[]): Coverage["sometimes"] {
  const counts = new Map<string, Coverage["sometimes"][number]>();
  for (const { scenario, sometimes = [] } of lines) {
    for (const { case: caseName, property, met } of sometimes) {
      const id = JSON.stringify([scenario, caseName, property]);
      const before = counts.get(id);
      const runs = (before?.runs ?? 0) + 1;
      const metSoFar = (before?.met ?? 0) + (met ? 1 : 0);
      counts.set(id, { scenario, case: caseName, property, runs, met: metSoFar });
    }
  }
  return [...counts.values()];
}
