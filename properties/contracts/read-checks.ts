import type { Operation } from "../../sim/client/history.ts";
import type { World } from "../../sim/kernel/observer.ts";
import type { RunConditions, SettingValues } from "./guarantee.ts";
import type { IndexDefinition } from "./index-definition.ts";
import { resolveReadLevel } from "./setup-checks.ts";

/** The members of `SystemChecks` that describe what a system's reads may return. */
export interface ReadChecks {
  /** In a leaderless system, the number of replicas that must respond to a read or a write. */
  getQuorum?(attempt: Operation, settings: SettingValues, world: World): number | undefined;
  /**
   * Explains why a read at a level that the driver calls "weaker" can be stale. Returns undefined
   * if these settings make the system serve it like a strong read.
   */
  explainWeakRead?(level: string, settings: SettingValues): string | undefined;
  /** The real system's response to an increment does not contain the new value. */
  readonly hidesCounterValues?: true;
  /** Names the level or setting that lets this run's reads be stale. */
  explainStaleReads?(run: RunConditions): string | undefined;
  /** Explains why the final reads may miss a write that a replica has, if they may. */
  explainWeakFinalReads?(run: RunConditions): string | undefined;
  /** Names the ways in which the real system would have served this run's requests differently. */
  listReadWarnings?(run: RunConditions): readonly string[];
  /** Defaults to an index of whole items on each attribute that the workload queries. */
  listIndexes?(run: RunConditions): readonly IndexDefinition[];
}

/** The default of `explainWeakRead`. */
export const explainWeakLevel = (level: string, settings: SettingValues): string =>
  `a read at level ${resolveReadLevel(level, settings)} can be stale at these settings`;
