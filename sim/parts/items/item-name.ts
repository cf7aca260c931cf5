import type { ItemAddress } from "../requests/operation.ts";

/**
 * Returns the name under which a server stores an item, such as "key-1" or "orders/customer-7/42".
 * The checkers compute the same names independently.
 */
export function formatItemName({ table, key, sort }: ItemAddress): string {
  if (table === undefined && sort === undefined) return key;
  const name = `${escapePart(table ?? "")}/${escapePart(key)}`;
  return sort === undefined ? name : `${name}/${escapePart(String(sort))}`;
}

const escapePart = (part: string): string =>
  part.includes("/") || part.includes("%")
    ? part.replaceAll("%", "%25").replaceAll("/", "%2F")
    : part;

export const pickKeyFields = ({ table, key, sort }: ItemAddress): ItemAddress => ({
  key,
  ...(sort === undefined ? {} : { sort }),
  ...(table === undefined ? {} : { table }),
});
