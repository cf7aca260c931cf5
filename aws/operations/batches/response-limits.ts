/** The size limits of a `BatchGetItem` response (API reference, BatchGetItem). */

import { contains, type KeyRange } from "../../../sim/parts/items/key-range.ts";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import type { Context } from "../context.ts";
import type { ItemLocation } from "../items/keys.ts";

/** The API reference says that 52 of 100 items of 300 KB fit, so its 16 MB are decimal. */
const maxResponseBytes = 16_000_000;
const maxPartitionBytes = 1_048_576;

interface ItemRead {
  readonly location: ItemLocation;
  readonly item: Document | undefined;
}

/** Returns the reads that fit in the response. The keys of the others are unprocessed. */
export function selectFittingItems(
  { region, account }: Context,
  reads: readonly ItemRead[],
): ReadonlySet<ItemRead> {
  const sizes = reads.map(({ item }) => documentSize(item ?? {}));
  if (sizes.reduce((sum, size) => sum + size, 0) <= maxPartitionBytes) return new Set(reads);
  const tables = new Set(reads.map(({ location }) => location.table));
  const ranges = new Map([...tables].map((table) => [table, region.listPartitionRanges(table)]));
  // DynamoDB Local has no partitions.
  const partitionLimit = account.leniency?.isOn ? Number.POSITIVE_INFINITY : maxPartitionBytes;
  const bytesByPartition = new Map<string, number>();
  let bytes = 0;
  return new Set(
    reads.filter(({ location: { table, key, sort } }, index) => {
      const size = sizes[index]!;
      const isHome = (range: KeyRange): boolean => contains(range, itemKey(key, sort));
      const partition = `${table} ${ranges.get(table)!.findIndex(isHome)}`;
      const partitionBytes = (bytesByPartition.get(partition) ?? 0) + size;
      if (bytes + size > maxResponseBytes || partitionBytes > partitionLimit) return false;
      bytes += size;
      bytesByPartition.set(partition, partitionBytes);
      return true;
    }),
  );
}
