/**
 * Queries and scans return one page of a member's visible documents. An index is stored on the same
 * member and updated with the documents, so it never lags. Index lookups take no simulated time.
 */

import { computeQueryBounds, itemKey } from "../../parts/items/primary-key.ts";
import { toSortRange } from "../../parts/items/sort-range.ts";
import type { Page, PageItem, PageRequest } from "../../parts/requests/operation.ts";
import type { DocumentKey } from "./documents.ts";
import { type Documents, getNewestVersion, getVersionAt, type Version } from "./documents.ts";
import type { OpTime } from "./optime.ts";

const firstBatchSize = 101;

export interface DocumentMatch {
  /** The document's sort position among all documents. */
  readonly place: string;
  readonly item: PageItem;
}

/** An index query supports only equality on a single value. */
export const isSupportedQuery = (request: PageRequest): boolean =>
  request.kind === "scan" || request.index === undefined || request.wanted.kind === "all";

/**
 * Returns the matching documents. `upTo` is the last optime that the read concern allows, or
 * undefined for the newest.
 */
export function findMatchingDocuments(
  documents: Documents,
  request: PageRequest,
  upTo: OpTime | undefined,
  isVisible: (position: string, key: string) => boolean,
): readonly DocumentMatch[] {
  const filter = createFilter(request);
  const matches: DocumentMatch[] = [];
  for (const name of documents.keys()) {
    const version =
      upTo === undefined ? getNewestVersion(documents, name) : getVersionAt(documents, name, upTo);
    if (version?.value === undefined || version.isInternal === true) continue;
    const { of: documentKey = { key: name } } = version;
    if (documentKey.table !== request.table || !filter.document(documentKey, version)) continue;
    const position = itemKey(documentKey.key, documentKey.sort);
    if (filter.place(position) && isVisible(position, documentKey.key))
      matches.push({ place: position, item: toPageItem(request, documentKey, version) });
  }
  return matches;
}

/** Sorts the matches by key hash, ascending or descending, and returns the first page. */
export function buildPage(matches: readonly DocumentMatch[], request: PageRequest): Page {
  const { limit = firstBatchSize } = request;
  const isBackwards = request.kind === "query" && request.backwards;
  const ordered = [...matches].sort((one, other) =>
    one.place < other.place === isBackwards ? 1 : -1,
  );
  const returned = ordered.slice(0, Math.min(limit, firstBatchSize));
  return {
    items: returned.map(({ item }) => item),
    last: returned.length < ordered.length ? returned.at(-1)?.place : undefined,
  };
}

/**
 * A document matches if it passes both tests: one on its key and content, and one on its sort
 * position (`place`).
 */
interface QueryFilter {
  document(documentKey: DocumentKey, version: Version): boolean;
  place(place: string): boolean;
}

function createFilter(request: PageRequest): QueryFilter {
  const { startAfter } = request;
  const isBackwards = request.kind === "query" && request.backwards;
  const isAfterCursor = (position: string): boolean =>
    startAfter === undefined || (isBackwards ? position < startAfter : position > startAfter);
  if (request.kind === "scan") return { document: () => true, place: isAfterCursor };
  const { index, key, wanted: sortKeyCondition } = request;
  if (index !== undefined) {
    const matchesIndex = (_documentKey: DocumentKey, { attributes }: Version): boolean =>
      attributes?.[index] !== undefined && String(attributes[index]) === key;
    return { document: matchesIndex, place: isAfterCursor };
  }
  const { from, to } = computeQueryBounds(key, toSortRange(sortKeyCondition));
  return {
    document: (documentKey) => documentKey.key === key,
    place: (position) => position >= from && position < to && isAfterCursor(position),
  };
}

function toPageItem(
  request: PageRequest,
  { key, sort }: DocumentKey,
  { value, bytes, at }: Version,
): PageItem {
  const isIndexed = request.kind === "query" && request.index !== undefined;
  if (!isIndexed) return { key, sort, value: value!, bytes };
  return {
    key: request.key,
    sort: undefined,
    value: value!,
    bytes,
    of: { key, sort },
    version: at,
  };
}
