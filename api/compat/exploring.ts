/** Adapters for `quorate/scenarios/exploring/*`, which supported only DynamoDB replication groups. */

import { dynamodbChecks } from "../../properties/systems/dynamodb/checks.ts";
import {
  type Exploration,
  type ExploreOptions,
  explore as exploreGroup,
} from "../../scenarios/engine/model-checker/explore.ts";
import { buildSmallGroup } from "../../scenarios/engine/model-checker/small-group.ts";
import type { PlayerWithDisk } from "../../sim/kernel/search/rows.ts";
import type { SearchProgress } from "../../sim/kernel/search/search.ts";

export const groupOf = (...args: Parameters<typeof buildSmallGroup>): readonly PlayerWithDisk[] =>
  buildSmallGroup(...args).players;

export function explore(
  players: readonly PlayerWithDisk[],
  options: ExploreOptions,
  onProgress?: (progress: SearchProgress) => void,
): Exploration {
  const { environment } = dynamodbChecks.smallGroup!;
  return exploreGroup({ players, environment }, options, onProgress);
}
