import type { Address } from "../../kernel/role.ts";
import type { Zone } from "../../kernel/system.ts";
import { contains } from "../../parts/items/key-range.ts";
import { itemKey } from "../../parts/items/primary-key.ts";
import { layOut } from "./layout.ts";
import { getHostAddress, type TableSpec } from "./tables.ts";

/**
 * Returns the storage node that initially leads the partition for a key, for use as a fault target.
 * Throws a RangeError if the table does not exist.
 */
export function findInitialLeaderNode(
  zones: readonly Zone[],
  tables: readonly TableSpec[],
  { table, key }: { readonly table: string; readonly key: string },
): string {
  const { routes } = layOut(zones, tables);
  const stored = itemKey(key, undefined);
  const route = routes.find(
    ({ table: routeTable, range }) => routeTable === table && contains(range, stored),
  );
  const leader: Address | undefined = route?.leader;
  if (leader === undefined) throw new RangeError(`unknown table "${table}"`);
  return getHostAddress(leader);
}
