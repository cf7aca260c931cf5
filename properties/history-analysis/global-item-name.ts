import type { Operation } from "../../sim/client/history.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";
import { toRegionId } from "../results/display-names.ts";

/**
 * Returns an item's name without the Region prefix of its table ("us:orders"), so that all replicas
 * of a global table share it.
 */
export function getRegionlessItemName({ key, item }: Pick<Operation, "key" | "item">): string {
  const { table = "" } = item ?? {};
  const end = table.indexOf(":");
  return item === undefined || end === -1
    ? key
    : itemName({ ...item, table: table.slice(end + 1) });
}

/** Returns undefined if the operation's table has no Region prefix. */
export function usesRegion({ item, parts }: Operation, region: string): boolean | undefined {
  const { table = "" } = item ?? parts?.[0]?.item ?? {};
  return table.includes(":") ? table.startsWith(`${toRegionId(region)}:`) : undefined;
}
