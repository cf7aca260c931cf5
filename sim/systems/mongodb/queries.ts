/**
 * Queries and scans return one page of a member's visible documents. An index is stored on the same
 * member and updated with the documents, so it never lags. Index lookups take no simulated time.
 */

import { getIndex } from "../../parts/collections/sorted-index.ts";
import { computeKeyRange, resumeRange, takePage } from "../../parts/items/page-range.ts";
import { itemKey } from "../../parts/items/primary-key.ts";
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
 * Lists the matching documents in page order, which is by key hash. `upTo` is the last optime that
 * the read concern allows, or undefined for the newest.
 */
export function* listMatchingDocuments(
  documents: Documents,
  request: PageRequest,
  upTo: OpTime | undefined,
  isVisible: (position: string, key: string) => boolean,
): Generator<DocumentMatch> {
  const { table } = request;
  const attribute = request.kind === "query" ? request.index : undefined;
  const seesOlder = upTo !== undefined;
  const index = getIndex(
    documents,
    JSON.stringify([table, attribute, seesOlder]),
    (versions, name) => {
      const positions = new Set<string>();
      for (let offset = versions.length - 1; offset >= 0; offset -= 1) {
        const position = findPosition(name, versions[offset], table, attribute);
        if (position !== undefined) positions.add(position);
        // Without an attribute, all versions have the same position.
        if (!seesOlder || (attribute === undefined && position !== undefined)) break;
      }
      return [...positions];
    },
  );
  const prefix = attribute === undefined ? "" : toPrefix(request.key);
  const range =
    attribute === undefined ? computeKeyRange(request) : { from: prefix, to: `${prefix}\uffff` };
  for (const { position, key: name } of index.scan(resumeRange(request, range, prefix))) {
    const version = seesOlder
      ? getVersionAt(documents, name, upTo)
      : getNewestVersion(documents, name);
    if (version === undefined || findPosition(name, version, table, attribute) !== position)
      continue;
    const { of: documentKey = { key: name } } = version;
    const place = position.slice(prefix.length);
    if (isVisible(place, documentKey.key))
      yield { place, item: toPageItem(request, documentKey, version) };
  }
}

/** Returns a version's position in a collection, or in the collection's index on `attribute`. */
function findPosition(
  name: string,
  version: Version | undefined,
  table: string | undefined,
  attribute: string | undefined,
): string | undefined {
  if (version?.value === undefined || version.isInternal || version.of?.table !== table)
    return undefined;
  const place = itemKey(version.of?.key ?? name, version.of?.sort);
  if (attribute === undefined) return place;
  const value = version.attributes?.[attribute];
  return value === undefined ? undefined : toPrefix(value) + place;
}

/** No quoted string is a prefix of another one. */
const toPrefix = (value: unknown): string => JSON.stringify(String(value));

/** Returns the first page of matches that are in page order. */
export function takeFirstPage(matches: Iterable<DocumentMatch>, request: PageRequest): Page {
  const { taken, resumesAfter } = takePage(matches, request, firstBatchSize);
  return { items: taken.map(({ item }) => item), last: resumesAfter?.place };
}

/** Sorts the matches by key hash, ascending or descending, and returns the first page. */
export function buildPage(matches: readonly DocumentMatch[], request: PageRequest): Page {
  const isBackwards = request.kind === "query" && request.backwards;
  return takeFirstPage(
    matches.toSorted((one, other) => (one.place < other.place === isBackwards ? 1 : -1)),
    request,
  );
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
