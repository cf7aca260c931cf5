/**
 * Every run that a small replication group can have, within a bound: its own roles, with two clients
 * in the place of a scenario's load and every order of events in that of a seed.
 */

import { RoleSpace } from "../../../sim/kernel/search/role-space.ts";
import type { Bounds } from "../../../sim/kernel/search/rows.ts";
import {
  type SearchLimit,
  type SearchProgress,
  type SearchResult,
  search,
} from "../../../sim/kernel/search/search.ts";
import type { LaidOutGroup } from "./small-group.ts";
import { stepInWords } from "./step-in-words.ts";

export interface ExploreOptions {
  /** Puts and strong gets in turns, of one key. */
  readonly operations: number;
  /** For a whole deployment: how many of the operations are puts. */
  readonly writes?: number;
  readonly bounds: Bounds;
  readonly limit: SearchLimit;
  readonly order: "sent" | "any";
}

export interface Exploration extends Omit<SearchResult, "counterExample"> {
  /** Different states that single replicas have been in. */
  readonly localStates: number;
  /** Marks that were left on the way: what a verdict of "holds" is about. */
  readonly marks: readonly string[];
  readonly broken: BrokenPromise | undefined;
  /** Why the search checked nothing. Without a failure, the verdict is then unknown. */
  readonly unchecked?: string;
}

export interface BrokenPromise {
  readonly property: string;
  readonly reason: string;
  /** The shortest way there is to break one: each step with what it caused below it. */
  readonly steps: readonly (readonly string[])[];
}

/** Searches until the bound is done, a limit is met, or a promise breaks. */
export function explore(
  { players, environment: environmentOf }: LaidOutGroup,
  { bounds, order, operations, writes, limit }: ExploreOptions,
  onProgress?: (progress: SearchProgress) => void,
): Exploration {
  const environment = environmentOf(operations, players.length, { writes });
  const space = new RoleSpace({ players, environment, bounds, order });
  const atStart =
    space.failureAtStart === undefined ? undefined : { wrong: space.failureAtStart, choices: [] };
  const { counterExample = atStart, ...counts } = search(
    space,
    atStart ? { ...limit, depth: 0 } : limit,
    onProgress,
  );
  const unchecked =
    counts.transitions === 0
      ? "no step is possible within the bound"
      : environment.whyUnchecked?.();
  const broken =
    counterExample === undefined
      ? undefined
      : brokenBy(counterExample.wrong, (show) => {
          space.retrace(counterExample.choices, (choice, step) => {
            show(stepInWords(choice, step, players));
          });
        });
  return {
    ...counts,
    localStates: space.localStates,
    marks: space.marks,
    broken,
    ...(unchecked && { unchecked }),
  };
}

/** What broke comes as "lease-exclusion: storage-a and …"; a role's own assertion has no name. */
function brokenBy(
  wrong: string,
  retrace: (show: (lines: readonly string[]) => void) => void,
): BrokenPromise {
  const [, property = "assertion", reason = wrong] = /^([a-z-]+): (.*)$/s.exec(wrong) ?? [];
  const steps: (readonly string[])[] = [];
  retrace((lines) => steps.push(lines));
  return { property, reason, steps };
}
