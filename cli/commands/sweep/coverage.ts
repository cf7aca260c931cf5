/** The combined coverage of a sweep's runs. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { countFeatures, extractMarks } from "../../../properties/coverage/features.ts";
import { keepNewFeatures } from "./finished-runs.ts";
import { listProgramFiles } from "./program-hash.ts";
import { sortInPlanOrder } from "./results-file.ts";
import type { CaseProperty, SeedLine } from "./seed-line.ts";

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
  const exercisedFolders = [...folders.values()].filter((marks) =>
    marks.some((mark) => reachedMarks.has(mark)),
  );
  return [...new Set(exercisedFolders.flat())].filter((mark) => !reachedMarks.has(mark)).sort();
}

export interface Coverage {
  /** The number of distinct coverage features across all runs. */
  readonly features: number;
  /**
   * Features by kind: role transitions (`moves`), joint states of a replica group (`groups`), and
   * coverage marks paired with the active fault (`marks`).
   */
  readonly moves: number;
  readonly groups: number;
  readonly marks: number;
  /** The number of runs at the end of the sweep that added no new coverage. */
  readonly plateau: number;
  /** Coverage marks that no run reached, in modules that the runs did exercise. */
  readonly marksNeverLeft: readonly string[];
  /** For each `sometimes` property of a scenario, the number of runs that satisfied it. */
  readonly sometimes: readonly SometimesCount[];
}

export interface SometimesCount extends CaseProperty {
  readonly scenario: string;
  readonly runs: number;
  readonly met: number;
}

export function computeCoverage(lines: readonly SeedLine[]): Coverage {
  const inOrder = keepNewFeatures(sortInPlanOrder(lines));
  const features = inOrder.flatMap(({ reached: exercisedFolders = [] }) => exercisedFolders);
  const lastNew = inOrder.findLastIndex(
    ({ reached: exercisedFolders = [] }) => exercisedFolders.length > 0,
  );
  return {
    features: features.length,
    ...countFeatures(features),
    plateau: inOrder.length - 1 - lastNew,
    marksNeverLeft: findUnreachedMarks(extractMarks(features)),
    sometimes: countSometimes(lines),
  };
}

function countSometimes(lines: readonly SeedLine[]): readonly SometimesCount[] {
  const counts = new Map<string, SometimesCount>();
  for (const { scenario, sometimes = [] } of lines) {
    for (const { case: inCase, property, met } of sometimes) {
      const id = JSON.stringify([scenario, inCase, property]);
      const before = counts.get(id);
      const runs = (before?.runs ?? 0) + 1;
      const metSoFar = (before?.met ?? 0) + (met ? 1 : 0);
      counts.set(id, { scenario, case: inCase, property, runs, met: metSoFar });
    }
  }
  return [...counts.values()];
}
