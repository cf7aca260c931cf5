import type { Topic } from "../../scenarios/catalog/topics.ts";

/** What `quorate list` says of a scenario. */
export interface ListedScenario {
  readonly name: string;
  readonly topic: Topic | null;
  readonly question: string;
  readonly claims: readonly string[];
  readonly figures: Readonly<Record<string, readonly string[]>>;
  readonly cases: readonly string[];
  /** What must break, in which case, and why. */
  readonly counterRuns: readonly {
    readonly case: string;
    readonly property: string;
    readonly because: string | null;
  }[];
  readonly source: string;
  /** Whether `quorate compare` runs it on several databases. */
  readonly comparable: boolean;
}
