import type { Levels } from "../results/run-inputs.ts";
import type { RunConditions, SettingValues } from "./guarantee.ts";

/** How the output names a system and its consistency levels. */
export interface SetupChecks {
  /** The name for readers, such as "DynamoDB". Defaults to the system's `name`. */
  getTitle?(settings: SettingValues): string;
  /** Translates the levels of a run's requests into the product's terms, for the setup line. */
  describeLevels?(settings: SettingValues, requested: RequestedLevels): Levels;
  /** Phrases for the setup line: each part of the deployment that the real product does not have. */
  listAssumedDefaults?(settings: SettingValues, hasFaults: boolean): readonly string[];
  /** Names the level to use for the checks that a default level does not guarantee. */
  suggestLevel?(run: RunConditions): LevelSuggestion | undefined;
}

export interface LevelSuggestion {
  /** The reason that these checks are not guaranteed. */
  readonly reason: string | undefined;
  /** A name such as "dynamodb:strong". */
  readonly level: string;
}

export interface RequestedLevels {
  readonly reads: readonly string[];
  /** Undefined stands for the system's default. */
  readonly writes: readonly (string | undefined)[];
}

/** Settings map "strong" and "eventual" to a product's own levels. */
export const resolveReadLevel = (level: string, settings: SettingValues): string =>
  settings[`${level}ReadLevel`] ?? level;
