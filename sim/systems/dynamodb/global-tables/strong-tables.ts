/**
 * Global tables with multi-Region strong consistency (developer guide, global tables). Each
 * replication group has members in three Regions. The member in a witness Region is a log replica:
 * it stores writes and counts toward the quorum, but never becomes the leader or serves requests.
 */

import type { Zone } from "../../../kernel/system.ts";
import { ms } from "../../../kernel/time.ts";
import type { Config } from "../config.ts";
import type { TableSpec } from "../tables.ts";
import { indexZonesByRegion } from "./regions.ts";

/** Timeouts that are longer than the longest round trip between Regions. */
export const crossRegionTimeouts: Partial<Config> = {
  appendRetryInterval: ms(300),
  preVoteTimeout: ms(400),
  electionTimeout: ms(600),
  routerAttemptTimeout: ms(1_000),
  routerDeadline: ms(2_500),
  routerHealthTimeout: ms(2_800),
  metadataHedgeDelay: ms(250),
};

/** Multi-Region strong consistency requires exactly three Regions (developer guide). */
export const requiredRegionCount = 3;

/** Each Region serves reads of the table or GSI from its own capacity, but applies every write. */
export const hasRegionalReads = (tables: ReadonlyMap<string, TableSpec>, name: string): boolean =>
  tables.get(name.split("/")[0]!)?.strong !== undefined;

/**
 * Throws a RangeError if a table combines multi-Region strong consistency with a feature that it
 * does not support (developer guide, global tables).
 */
export function validateStrongGlobalTables(
  tables: readonly TableSpec[],
  hasTransactions: boolean,
): void {
  for (const { name, strong, regions, expiry, indexes = [] } of tables) {
    if (strong === undefined) continue;
    const hasLsi = indexes.some(({ kind }) => kind === "local");
    const unsupported =
      (regions !== undefined && "asynchronous replica Regions") ||
      (expiry !== undefined && "TTL") ||
      (hasLsi && "LSIs") ||
      (hasTransactions && "transactions");
    if (unsupported === false) continue;
    throw new RangeError(
      `table ${name}: multi-Region strong consistency does not support ${unsupported}`,
    );
  }
}

/**
 * Orders zones so that any three consecutive zones are in different Regions. Throws a RangeError
 * unless there are three Regions with the same number of zones.
 */
export function interleaveZonesByRegion(zones: readonly Zone[]): readonly Zone[] {
  const byRegion = indexZonesByRegion(zones);
  const regions = [...byRegion.values()];
  const [first = []] = regions;
  if (
    regions.length !== requiredRegionCount ||
    regions.some(({ length }) => length !== first.length)
  ) {
    const zoneCounts = [...byRegion]
      .map(([region, { length }]) => `${length} in ${region}`)
      .join(", ");
    throw new RangeError(
      `multi-Region strong consistency requires three Regions with the same number of zones in each, got ${zoneCounts}`,
    );
  }
  return first.flatMap((_, index) => regions.map((region) => region[index]!));
}

/**
 * The latency of a real table depends on the Region nearest to the client's (developer guide, global
 * tables). A single leader in a Region without clients would add a round trip to every write.
 */
export function listClientRegions(
  zones: readonly Zone[],
  tables: readonly TableSpec[],
): readonly string[] {
  if (!tables.some(({ strong }) => strong)) return [];
  return [...indexZonesByRegion(zones)].flatMap(([region, own]) =>
    own.some(({ clients }) => clients) ? region : [],
  );
}
