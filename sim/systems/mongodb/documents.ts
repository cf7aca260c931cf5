/**
 * A member's documents. Each keeps the versions that may still be read: the newest
 * majority-committed version and all later ones. A rollback removes the newest versions.
 */

import { countLeading } from "../../parts/collections/binary-search.ts";
import { reportChange, setEntry } from "../../parts/collections/key-changes.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { Attributes, Get, RequestId } from "../../parts/requests/operation.ts";
import type { OpTime } from "./optime.ts";

/** A document's identifier: its collection, its key, and an optional sort key. */
export type DocumentKey = Pick<Get, "table" | "key" | "sort">;

export interface Content {
  /** Undefined if the document was deleted. */
  readonly value: Value | undefined;
  readonly bytes: number;
  /** The document's full identifier, if it has more than just a key. */
  readonly of?: DocumentKey;
  /** The indexed attributes, if any. */
  readonly attributes?: Attributes;
  /** Set for an internal document in the "config" database, which clients cannot see. */
  readonly isInternal?: true;
}

export interface Version extends Content {
  /** The optime of the oplog entry that created this version. */
  readonly at: OpTime;
}

export interface Change extends Content {
  readonly key: string;
  /** Absent if the change did not come from a client request. */
  readonly request?: RequestId;
}

/** The versions of each document, by key, oldest first. */
export type Documents = Map<string, Version[]>;

/** Adds a version, and discards the versions older than the newest one at or before `committed`. */
export function applyDocumentChange(
  documents: Documents,
  { key, request: _, ...content }: Change,
  at: OpTime,
  committed: OpTime,
): void {
  const version: Version = { at, ...content };
  const versions = documents.get(key);
  if (versions === undefined) {
    setEntry(documents, key, [version]);
    return;
  }
  let obsoleteCount = 0;
  while (obsoleteCount + 1 < versions.length && versions[obsoleteCount + 1]!.at <= committed)
    obsoleteCount += 1;
  if (obsoleteCount > 0) versions.splice(0, obsoleteCount);
  versions.push(version);
  reportChange(documents, key);
}

export const getNewestVersion = (documents: Documents, key: string): Version | undefined =>
  documents.get(key)?.at(-1);

/** Returns the document as of the given optime. */
export function getVersionAt(documents: Documents, key: string, upTo: OpTime): Version | undefined {
  const versions = documents.get(key);
  return versions?.[countLeading(versions, ({ at }) => at <= upTo) - 1];
}

export function rollBackDocument(documents: Documents, key: string, after: OpTime): void {
  const versions = documents.get(key);
  while (versions !== undefined && versions.length > 0 && versions.at(-1)!.at > after) {
    versions.pop();
  }
  if (versions?.length === 0) documents.delete(key);
  reportChange(documents, key);
}
