import type { Get } from "../../client/operation.ts";

/** A document's identifier: its collection, its key, and an optional sort key. */
export type DocumentKey = Pick<Get, "table" | "key" | "sort">;

/**
 * Returns the document's name in the member's single map of documents. Slashes within the parts are
 * escaped.
 */
export function formatDocumentName({ table, key, sort }: DocumentKey): string {
  if (table === undefined && sort === undefined) return key;
  const escapePart = (part: string): string =>
    /[%/]/.test(part) ? part.replaceAll("%", "%25").replaceAll("/", "%2F") : part;
  const name = `${escapePart(table ?? "")}/${escapePart(key)}`;
  return sort === undefined ? name : `${name}/${escapePart(String(sort))}`;
}

export const toDocumentKey = ({ table, key, sort }: DocumentKey): DocumentKey => ({
  key,
  ...(sort === undefined ? {} : { sort }),
  ...(table === undefined ? {} : { table }),
});
