/** Classifies successful reads and extracts the item versions that they returned. */

import { isStrong, type Operation } from "../../sim/client/history.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";

/** Whether a read is served by the leader, by any replica or by an index. */
export type ReadType = "strong" | "eventual" | "index";

export const readTypes: readonly ReadType[] = ["strong", "eventual", "index"];

/** Returns undefined if the operation does not read versioned items. */
export function getReadType(operation: Operation): ReadType | undefined {
  const { kind, consistency, range } = operation;
  if (kind === "get" && consistency === undefined) return undefined;
  if (kind === "get") return isStrong(operation) ? "strong" : "eventual";
  if (kind !== "query" || range?.index === undefined) return undefined;
  return isStrong(operation) ? "strong" : "index";
}

/** Lists the item that a get returned, or the items behind the entries of an index page. */
export function listReturnedItems(
  operation: Operation,
): readonly { readonly item: string; readonly version: number }[] {
  if (operation.kind === "get") {
    // An absent item has no version to compare, and not every system has versions.
    const { result, key: item, version = 0 } = operation;
    return result === undefined || version === 0 ? [] : [{ item, version }];
  }
  const table = operation.item?.table;
  return (operation.page?.items ?? []).flatMap(({ of: baseKey, version }) => {
    if (baseKey === undefined || version === undefined) return [];
    const { key, sort } = baseKey;
    const name = itemName({
      key,
      ...(sort === undefined ? {} : { sort }),
      ...(table === undefined ? {} : { table }),
    });
    return [{ item: name, version }];
  });
}
