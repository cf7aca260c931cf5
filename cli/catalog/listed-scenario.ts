import { existsSync, readFileSync } from "node:fs";
import type { RunControl } from "../../properties/results/run-control.ts";
import type { Topic } from "../../scenarios/engine/topics.ts";

export interface ListedScenario {
  readonly name: string;
  readonly topic: Topic | null;
  readonly question: string;
  /** The IDs of the claims about the real system that the scenario tests. */
  readonly claims: readonly string[];
  /** The names of the key metrics, by claim ID, or under "–" if there is no claim. */
  readonly figures: Readonly<Record<string, readonly string[]>>;
  readonly cases: readonly string[];
  /** The names of the cases in text, in the same order. */
  readonly caseLabels: readonly string[];
  readonly controls?: readonly RunControl[];
  /** The control runs: which check is expected to fail, in which case, and why. */
  readonly counterRuns: readonly {
    readonly case: string;
    readonly property: string;
    readonly because: string | null;
  }[];
  readonly source: string;
  /** True if `quorate compare` can run the scenario on several databases. */
  readonly comparable: boolean;
  /** True if `quorate new scenario --from` can copy the scenario. */
  readonly isFile: boolean;
}

export const scenarioIndexUrl = (scenarios: URL): URL => new URL("index.json", scenarios);

export function readBuiltIndex(scenarios: URL): readonly ListedScenario[] | undefined {
  const file = scenarioIndexUrl(scenarios);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined;
}
