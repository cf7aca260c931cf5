/**
 * The DynamoDB invariants that are checked in every run. A test verifies that this list matches the
 * `invariants/` folder.
 */

import type { Invariant } from "../../contracts/property.ts";
import { acknowledgedIsDurable } from "./invariants/acknowledged-is-durable.ts";
import { adaptiveCapacityBoostsEnd } from "./invariants/adaptive-capacity-boosts-end.ts";
import { burstsUseSpareCapacity } from "./invariants/bursts-use-spare-capacity.ts";
import { commitIndexNeverRegresses } from "./invariants/commit-index-never-regresses.ts";
import { gsiEntriesMatchWrites } from "./invariants/gsi-entries-match-writes.ts";
import { indexBacklogBounded } from "./invariants/index-backlog-bounded.ts";
import { itemCollectionsAreNeverSplit } from "./invariants/item-collections-are-never-split.ts";
import { keysHaveOneOwner } from "./invariants/keys-have-one-owner.ts";
import { leaderHasAllCommitted } from "./invariants/leader-has-all-committed.ts";
import { leaseExclusion } from "./invariants/lease-exclusion.ts";
import { logsAgree } from "./invariants/logs-agree.ts";
import { newestRouteWins } from "./invariants/newest-route-wins.ts";
import { oneLeaderPerBallot } from "./invariants/one-leader-per-ballot.ts";
import { oneMembershipChangeAtATime } from "./invariants/one-membership-change-at-a-time.ts";
import { oneTransactionPerItem } from "./invariants/one-transaction-per-item.ts";
import { onlyExpiredItemsAreRemoved } from "./invariants/only-expired-items-are-removed.ts";
import { partitionAllocationsFitTable } from "./invariants/partition-allocations-fit-table.ts";
import { partitionsWithinLimits } from "./invariants/partitions-within-limits.ts";
import { promisesAreKept } from "./invariants/promises-are-kept.ts";
import { streamHasEachChangeOnce } from "./invariants/stream-has-each-change-once.ts";
import { streamShardsLimitReaders } from "./invariants/stream-shards-limit-readers.ts";
import { tablesWithinCapacity } from "./invariants/tables-within-capacity.ts";
import { throttledOnlyAtTheLimit } from "./invariants/throttled-only-at-the-limit.ts";
import { timestampsIncrease } from "./invariants/timestamps-increase.ts";
import { transactionsAreAtomic } from "./invariants/transactions-are-atomic.ts";

export const invariants: readonly Invariant[] = [
  oneLeaderPerBallot,
  leaseExclusion,
  keysHaveOneOwner,
  logsAgree,
  commitIndexNeverRegresses,
  leaderHasAllCommitted,
  acknowledgedIsDurable,
  promisesAreKept,
  oneMembershipChangeAtATime,
  newestRouteWins,
  burstsUseSpareCapacity,
  partitionsWithinLimits,
  throttledOnlyAtTheLimit,
  tablesWithinCapacity,
  partitionAllocationsFitTable,
  adaptiveCapacityBoostsEnd,
  streamHasEachChangeOnce,
  streamShardsLimitReaders,
  onlyExpiredItemsAreRemoved,
  gsiEntriesMatchWrites,
  indexBacklogBounded,
  itemCollectionsAreNeverSplit,
  oneTransactionPerItem,
  timestampsIncrease,
  transactionsAreAtomic,
];
