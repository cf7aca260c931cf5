/**
 * Explores every run of a small replication group within a bound. It uses the real roles, with two
 * clients instead of the scenario's workload, and tries every event ordering instead of the one
 * that a seed picks.
 */

import { RoleSpace } from "../../../sim/kernel/search/role-space.ts";
import type { Bounds } from "../../../sim/kernel/search/rows.ts";
import {
  type SearchLimit,
  type SearchProgress,
  type SearchResult,
  search,
} from "../../../sim/kernel/search/search.ts";
import type { ExplorableGroup } from "./small-group.ts";
import { formatSearchStep } from "./step-format.ts";

export interface ExploreOptions {
  /** Number of operations, which alternate between puts and strongly consistent gets of one key. */
  readonly operations: number;
  /** For a whole deployment: how many of the operations are puts. */
  readonly writes?: number;
  readonly bounds: Bounds;
  readonly limit: SearchLimit;
  readonly order: "sent" | "any";
}

export interface Exploration extends Omit<SearchResult, "counterExample"> {
  /** Number of distinct states of individual replicas. */
  readonly localStates: number;
  /** Coverage marks that were reached, which show what a "holds" verdict covers. */
  readonly marks: readonly string[];
  readonly broken: ModelCheckFailure | undefined;
  /** Why the search checked nothing. Without a failure, the verdict is then unknown. */
  readonly unchecked?: string;
}

export interface ModelCheckFailure {
  readonly property: string;
  readonly reason: string;
  /**
   * The shortest counterexample. Each step is a line for the event followed by lines for its
   * effects.
   */
  readonly steps: readonly (readonly string[])[];
}

/** Searches until the bounded state space is exhausted, a limit is reached, or a check fails. */
export function explore(
  { players, environment: createEnvironment }: ExplorableGroup,
  { bounds, order, operations, writes, limit }: ExploreOptions,
  onProgress?: (progress: SearchProgress) => void,
): Exploration {
  const environment = createEnvironment(operations, players.length, { writes });
  const space = new RoleSpace({ players, environment, bounds, order });
  const initialFailure =
    space.failureAtStart === undefined ? undefined : { wrong: space.failureAtStart, choices: [] };
  const { counterExample = initialFailure, ...counts } = search(
    space,
    initialFailure ? { ...limit, depth: 0 } : limit,
    onProgress,
  );
  const unchecked =
    counts.transitions === 0
      ? "no step is possible within the bound"
      : environment.whyUnchecked?.();
  const broken =
    counterExample === undefined
      ? undefined
      : buildFailure(counterExample.wrong, (show) => {
          space.retrace(counterExample.choices, (choice, step) => {
            show(formatSearchStep(choice, step, players));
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

/**
 * Parses a failure message such as "lease-exclusion: storage-a and …". An assertion inside a role
 * has no name prefix.
 */
function buildFailure(
  message: string,
  retrace: (show: (lines: readonly string[]) => void) => void,
): ModelCheckFailure {
  const [, property = "assertion", reason = message] = /^([a-z-]+): (.*)$/s.exec(message) ?? [];
  const steps: (readonly string[])[] = [];
  retrace((lines) => steps.push(lines));
  return { property, reason, steps };
}
