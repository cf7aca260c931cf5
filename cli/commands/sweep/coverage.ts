/** What the runs of a sweep have reached together. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { featureCounts, marksOf } from "../../../properties/coverage/features.ts";
import { onlyNew } from "./known-runs.ts";
import { codeIn } from "./program-mark.ts";
import { inPlanOrder } from "./results-file.ts";
import type { Place, SeedLine } from "./seed-line.ts";

const oneMark = /\.mark\(\s*(?:"([^"]+)"|[^;"]*(?:"[^"]+"[^;"]*)?\? "([^"]+)" : "([^"]+)")/g;

/**
 * Marks that protocol code may leave and `left` does not have: of those folders of which it has some, as
 * a run that never came to a folder says nothing about it. Marks whose names are put together while the
 * program runs are not among them.
 */
function marksNeverLeft(left: ReadonlySet<string>): readonly string[] {
  const protocols = fileURLToPath(new URL("../../../sim/", import.meta.url));
  const folders = new Map<string, string[]>();
  for (const file of codeIn(protocols)) {
    const marks = [...readFileSync(join(protocols, file), "utf8").matchAll(oneMark)];
    const names = marks.flatMap(([, ...found]) => found.filter((name) => name !== undefined));
    folders.set(dirname(file), [...(folders.get(dirname(file)) ?? []), ...names]);
  }
  const reached = [...folders.values()].filter((marks) => marks.some((mark) => left.has(mark)));
  return [...new Set(reached.flat())].filter((mark) => !left.has(mark)).sort();
}

export interface Coverage {
  /** Different ones, of all runs. */
  readonly features: number;
  /** What roles did on what; what replicas of a group were together; marks, by fault in force. */
  readonly moves: number;
  readonly groups: number;
  readonly marks: number;
  /** So many runs, the last ones, came to nothing new. */
  readonly plateau: number;
  /** In the code that runs came through, and never left. */
  readonly marksNeverLeft: readonly string[];
  /** In how many runs each *sometimes* of a scenario was met. */
  readonly sometimes: readonly SometimesCount[];
}

export interface SometimesCount extends Place {
  readonly scenario: string;
  readonly runs: number;
  readonly met: number;
}

export function coverageOf(lines: readonly SeedLine[]): Coverage {
  const inOrder = onlyNew(inPlanOrder(lines));
  const features = inOrder.flatMap(({ reached = [] }) => reached);
  const lastNew = inOrder.findLastIndex(({ reached = [] }) => reached.length > 0);
  return {
    features: features.length,
    ...featureCounts(features),
    plateau: inOrder.length - 1 - lastNew,
    marksNeverLeft: marksNeverLeft(marksOf(features)),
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
