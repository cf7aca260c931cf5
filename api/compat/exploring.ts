/** Adapters for `quorate/scenarios/exploring/*`, which supported only DynamoDB replication groups. */

import { dynamodbChecks } from "../../properties/dynamodb/checks.ts";
import {
  type Exploration,
  type ExploreOptions,
  explore as exploreGroup,
} from "../../scenarios/engine/model-checker/explore.ts";
import { smallGroupOf } from "../../scenarios/engine/model-checker/small-group.ts";
import type { SeatedPlayer } from "../../sim/kernel/search/rows.ts";
import type { SearchProgress } from "../../sim/kernel/search/search.ts";

export const groupOf = (...asked: Parameters<typeof smallGroupOf>): readonly SeatedPlayer[] =>
  smallGroupOf(...asked).players;

export function explore(
  players: readonly SeatedPlayer[],
  options: ExploreOptions,
  onProgress?: (progress: SearchProgress) => void,
): Exploration {
  const { environment } = dynamodbChecks.smallGroup!;
  return exploreGroup({ players, environment }, options, onProgress);
}
