/**
 * Serves reads. The read concern determines what a read can return, and a read in a session must
 * also reflect everything that the session has seen (the optime `ask.after`). A read that arrives
 * before that optime is visible waits in `state.parked`.
 */

import type { Address } from "../../kernel/role.ts";
import { formatItemName } from "../../parts/items/item-name.ts";
import { getCachedKeyHash } from "../../parts/items/key-hash.ts";
import { resolveIndexName } from "../../parts/items/secondary-index.ts";
import type { Get, PageRequest, Response } from "../../parts/requests/operation.ts";
import type { ReadConcern } from "./concerns.ts";
import { getNewestVersion, getVersionAt } from "./documents.ts";
import type { MongoEffects, RoutedMongoRequest } from "./messages.ts";
import { writeEntry } from "./oplog-writer.ts";
import type { OpTime } from "./optime.ts";
import { isSupportedQuery, listMatchingDocuments, takeFirstPage } from "./queries.ts";
import { getRecipient, sendResponse } from "./responses.ts";
import type { Config } from "./settings.ts";
import { isOwnedByShard } from "./sharding/ownership.ts";
import { buggy, type MemberState } from "./state.ts";

export function getReadConcern(
  { consistency }: Pick<Get, "consistency">,
  { strongReadLevel, eventualReadLevel }: Config,
): ReadConcern {
  if (consistency === "strong") return strongReadLevel;
  return consistency === "eventual" ? eventualReadLevel : (consistency as ReadConcern);
}

/** Returns undefined if the read needs a committed snapshot and the member has none yet. */
function getVisibleOpTime(state: MemberState, concern: ReadConcern): OpTime | undefined {
  const { applied, committed } = state;
  const needsMajority =
    (concern === "majority" || concern === "snapshot") &&
    !buggy(state, "majority-reads-show-the-newest");
  if (!needsMajority) return applied;
  return state.isCommitPointUnknown ? undefined : (Math.min(committed, applied) as OpTime);
}

export function onRead(
  state: MemberState,
  from: Address,
  routed: RoutedMongoRequest,
  request: Get | PageRequest,
  effects: MongoEffects,
): void {
  const concern = getReadConcern(request, state.setup.config);
  const upTo = getVisibleOpTime(state, concern);
  if (upTo === undefined || (upTo < (routed.after ?? 0) && !buggy(state, "sessions-do-not-wait"))) {
    effects.mark(upTo === undefined ? "read-waits-for-commit-point" : "read-waits-for-its-session");
    state.parked = [...state.parked, { from, routed, since: state.at }];
    return;
  }
  const to = getRecipient(from, routed);
  const { response, bytes } =
    request.kind === "get" ? readDocument(state, request, upTo) : readPage(state, request, upTo);
  if (concern !== "linearizable" || buggy(state, "no-proof-of-being-primary")) {
    return sendResponse(to, response, upTo, effects, bytes);
  }
  // Write a no-op and respond once it commits. The commit proves that this member is still the only
  // primary, and that a majority has the data that was read.
  const noOpTime = writeEntry(state, [], true, effects);
  state.primaryState!.waiting.push({ upTo: noOpTime, to, response, isRead: true });
}

interface ReadResult {
  readonly response: Response;
  readonly bytes: number;
}

function readDocument({ documents, applied }: MemberState, request: Get, upTo: OpTime): ReadResult {
  const name = formatItemName(request);
  // Fast path: when reading at the applied position, the newest version is the right one.
  const documentVersion =
    upTo === applied ? getNewestVersion(documents, name) : getVersionAt(documents, name, upTo);
  const value = documentVersion?.value;
  const version = documentVersion?.value === undefined ? 0 : documentVersion.at;
  const bytes = documentVersion?.bytes ?? 0;
  const response = {
    kind: "done",
    request: request.request,
    value,
    version,
    payloadBytes: bytes,
  } as const;
  return { response, bytes };
}

function readPage(state: MemberState, pageRequest: PageRequest, upTo: OpTime): ReadResult {
  const { request } = pageRequest;
  const concern = getReadConcern(pageRequest, state.setup.config);
  if (!isSupportedQuery(pageRequest)) {
    return { response: { kind: "rejected", request, reason: "unsupported" }, bytes: 0 };
  }
  const snapshot = upTo === state.applied ? undefined : upTo;
  const isVisible = (_position: string, key: string): boolean =>
    concern === "available" ||
    isOwnedByShard(state, getCachedKeyHash(key, state.setup.config.keySalt));
  const page = takeFirstPage(
    listMatchingDocuments(
      state.documents,
      resolveIndexName(pageRequest, state.setup.indexes),
      snapshot,
      isVisible,
    ),
    pageRequest,
  );
  const bytes = page.items.reduce((sum, item) => sum + item.bytes, 0);
  return {
    response: { kind: "done", request, value: undefined, page, payloadBytes: bytes },
    bytes,
  };
}

/** Removes and returns the waiting reads that can now be retried. */
export function takeReadyReads(state: MemberState): MemberState["parked"] {
  const { parked, role } = state;
  const isReady = ({ routed }: (typeof parked)[number]): boolean => {
    const upTo = getVisibleOpTime(state, getReadConcern(routed.request as Get, state.setup.config));
    return (
      (role !== "primary" && role !== "secondary") ||
      (upTo !== undefined && upTo >= (routed.after ?? 0))
    );
  };
  const ready = parked.filter(isReady);
  if (ready.length > 0) state.parked = parked.filter((each) => !ready.includes(each));
  return ready;
}
