/**
 * Measures how many writes from other Regions the reads of a global table miss. Responses do not
 * identify remote writes, so each read is compared with what its own Region had committed when the
 * read began.
 */

import type { Invoked } from "../../../../sim/client/facts.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { readKeySalt } from "../../../../sim/parts/items/key-hash.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Version } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";
import type { RegionalReplica } from "../../../../sim/systems/dynamodb/tables.ts";
import { createStalenessTally, type StalenessTally } from "../../../checks/staleness/tally.ts";
import type { StalenessCurve } from "../../../result.ts";
import { isLater } from "../rules/last-writer.ts";

interface Write {
  readonly version: Version;
  readonly committed: SimTime;
}

/** One item of a global table, across all Regions. */
interface Item {
  /** In order of first commit. */
  readonly writes: Write[];
  /** The newest version committed in each Region. */
  readonly newest: Map<string, Version>;
}

export interface RegionReads {
  /** Returns undefined if no read targeted an item that another Region had written. */
  curve(): StalenessCurve | undefined;
  /** Records that a Region committed a local or replicated write. */
  committed(replica: RegionalReplica, table: string, key: string, write: Write): void;
  invoked(fact: Invoked, now: SimTime): void;
}

export function watchRegionReads(): RegionReads {
  const regions = new Map<string, RegionalReplica>();
  const items = new Map<string, Item>();
  const tally = createStalenessTally("region");
  let salt = "";
  return {
    curve: tally.curve,
    committed(replica, table, key, write) {
      regions.set(table, replica);
      salt = readKeySalt(key);
      const name = `${replica.of} ${key}`;
      const item = items.get(name) ?? createItem();
      items.set(name, item);
      const { version } = write;
      if (version.region === replica.region) item.writes.push(write);
      const localNewest = item.newest.get(replica.region);
      if (localNewest === undefined || isLater(version, localNewest))
        item.newest.set(replica.region, version);
    },
    invoked({ request }, now) {
      const replica = regions.get(request.table ?? "");
      if (replica === undefined || request.kind !== "get") return;
      const item = items.get(`${replica.of} ${itemKey(request.key, request.sort, salt)}`);
      if (item !== undefined) recordRead(tally, item, replica.region, now);
    },
  };
}

const createItem = (): Item => ({ writes: [], newest: new Map() });

function recordRead(
  tally: StalenessTally,
  { writes, newest }: Item,
  region: string,
  now: SimTime,
): void {
  const remoteWrites = writes.filter(({ version }) => version.region !== region);
  if (remoteWrites.length === 0) return;
  const localVersion = newest.get(region);
  const isMissing = ({ version }: Write): boolean =>
    localVersion === undefined || isLater(version, localVersion);
  tally.noteRead(remoteWrites.filter(isMissing).length);
  let nextAge = 0;
  for (const write of remoteWrites.toReversed()) {
    const writeAge = now - write.committed;
    if (writeAge >= nextAge) nextAge = tally.noteWrite(writeAge, !isMissing(write));
  }
}
