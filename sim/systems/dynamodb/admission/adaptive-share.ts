/**
 * Divides a table's throughput among its partitions, either evenly (Elhemali et al., ATC '22, §4)
 * or with the adaptive capacity controller, which raises the shares of throttled partitions
 * (§4.1.2).
 *
 * All rates are in units per second. Shares are rounded down to whole micro-units, so their sum
 * never exceeds the table's total.
 */

import { assert } from "../../../kernel/assert.ts";
import { million } from "./token-bucket.ts";

/** One partition's usage in the last period. */
export interface PartitionPeriod {
  /** The partition's share without a boost. Defaults to an equal share of the total. */
  readonly even?: number;
  /** The partition's allocated rate. */
  readonly allocation: number;
  /** The mean consumed rate. */
  readonly consumed: number;
  /** The mean throttled rate. */
  readonly throttled: number;
}

/** The paper describes a proportional controller but gives no parameters. */
export interface ControllerSettings {
  /** The fraction of the throttled rate that is added to an allocation in each period. */
  readonly gain: number;
  /**
   * The fraction of its boost that a partition loses in a period in which the table exceeds its
   * total.
   */
  readonly decay: number;
  /** The maximum throughput of one partition, which caps every allocation. */
  readonly limit: number;
}

/**
 * Returns the number of partitions needed to serve `total` when each can serve `limit`. A new table
 * gets the minimum. An existing table doubles its `currentCount` until it suffices: 4 partitions of
 * 1,000 become 8, not 6, when the table is raised from 3,200 to 6,000 (§4). Partitions never merge.
 */
export function countPartitionsNeeded(total: number, limit: number, currentCount = 0): number {
  assert(limit > 0, `expected a partition throughput limit greater than 0, got ${limit}`);
  if (currentCount === 0) return Math.max(1, Math.ceil(total / limit));
  let count = currentCount;
  while (total > count * limit) count *= 2;
  return count;
}

/**
 * Returns the next period's allocations, in the order of `partitions`. Any part of the total beyond
 * their even shares belongs to idle partitions.
 *
 * A boost is the part of an allocation above the even share. While the table stays within its
 * total, throttled partitions are boosted in proportion to their throttled rate. The boosts are
 * scaled down if their sum would exceed the unused capacity of other partitions. When the table
 * exceeds its total, boosts shrink. Otherwise, nothing changes. When `total` changes, restart from
 * even shares, because the old allocations would be mistaken for boosts.
 */
export function adaptiveShares(
  total: number,
  partitions: readonly PartitionPeriod[],
  settings: ControllerSettings,
): number[] {
  const evenShares = partitions.map(({ even = equalShare(total, partitions.length) }) =>
    Math.min(settings.limit, even),
  );
  const boosts = nextBoosts(total, evenShares, partitions, settings);
  return boosts.map((boost, index) => Math.round((evenShares[index]! + boost) * million) / million);
}

function nextBoosts(
  total: number,
  evenShares: readonly number[],
  partitions: readonly PartitionPeriod[],
  { gain, decay, limit }: ControllerSettings,
): number[] {
  const boosts = partitions.map(({ allocation }, index) =>
    Math.max(0, allocation - evenShares[index]!),
  );
  if (sum(partitions.map(({ consumed }) => consumed)) > total) {
    return boosts.map((boost) => boost * (1 - decay));
  }
  if (partitions.every(({ throttled }) => throttled === 0)) return boosts;
  const desiredBoosts = partitions.map(({ throttled }, index) =>
    Math.min(limit - evenShares[index]!, boosts[index]! + gain * throttled),
  );
  const idleCapacity = Math.max(0, total - sum(evenShares));
  const unusedCapacity = sum(
    partitions.map(({ consumed }, index) => Math.max(0, evenShares[index]! - consumed)),
  );
  const totalDesiredBoost = sum(desiredBoosts);
  const scale =
    totalDesiredBoost > unusedCapacity + idleCapacity
      ? (unusedCapacity + idleCapacity) / totalDesiredBoost
      : 1;
  return desiredBoosts.map((boost) => Math.floor(boost * scale * million) / million);
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

/**
 * Returns one of `parts` equal shares of `units`, rounded down to micro-units so that no capacity
 * is created.
 */
export const equalShare = (units: number, parts: number): number =>
  Math.floor(Math.round(units * million) / parts) / million;
