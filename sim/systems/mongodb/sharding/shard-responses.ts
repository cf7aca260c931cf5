/** Converts the responses of shards into the response that a router sends to its client. */

import type { Page, PageRequest, Response } from "../../../parts/requests/operation.ts";
import type { QueuedRequest } from "../driver/request-queue.ts";
import { buildPage, type DocumentMatch } from "../queries.ts";

export interface ScatterGather {
  readonly queued: QueuedRequest;
  readonly found: DocumentMatch[];
  hasMore: boolean;
}

/**
 * Merges the shards' pages. Each shard returned its first documents, so the overall first documents
 * are among them.
 */
export function mergePages({ found, hasMore, queued }: ScatterGather): Page {
  const page = buildPage(found, queued.request as PageRequest);
  if (!hasMore || page.last !== undefined) return page;
  const { request } = queued;
  const isBackwards = request.kind === "query" && request.backwards;
  const last = found.reduce<string | undefined>(
    (end, { place }) => (end === undefined || place > end !== isBackwards ? place : end),
    undefined,
  );
  return { ...page, last };
}

/**
 * Removes versions. Each shard numbers its own writes, so a version is meaningless after a document
 * migrates.
 */
export function withoutPositions(response: Response): Response {
  if (response.kind !== "done") return response;
  const { version: _, page, parts, ...rest } = response;
  return {
    ...rest,
    ...(parts === undefined ? {} : { parts: parts.map(({ value }) => ({ value })) }),
    ...(page === undefined
      ? {}
      : { page: { ...page, items: page.items.map(({ version: _none, ...item }) => item) } }),
  };
}
