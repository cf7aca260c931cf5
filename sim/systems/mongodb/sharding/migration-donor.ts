/**
 * The donor's side of a range migration. It copies all documents, then sends the changes made in
 * the meantime, blocking writes for the last of them. The config servers then commit the migration.
 *
 * A `Move` is the migration's entry in the cluster map, `donation` is the donor's progress, and a
 * part is one batch of documents. In the phase "deciding", the donor waits for the commit, and in
 * "given-up" for the abort.
 */

import type { Address } from "../../../kernel/role.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { getCachedKeyHash } from "../../../parts/items/key-hash.ts";
import { type Change, getNewestVersion } from "../documents.ts";
import type { MongoEffects } from "../messages.ts";
import { buggy, type MemberState, type OutgoingMigration } from "../state.ts";
import type { ClusterMap, Move } from "./cluster-map.ts";
import type { MoveOver, MovePartResponse } from "./messages.ts";
import { isInMigratedRange } from "./migration-tracking.ts";

const resendAfter = ms(200);
/** How long to wait for the recipient. The shorter timeout applies while writes are blocked. */
const copyTimeout = seconds(5);
const criticalSectionTimeout = ms(500);

/**
 * Called with each new map. Starts the migration that the map assigns to this shard, and stops one
 * that it no longer lists.
 */
export function syncOutgoingMigration(
  state: MemberState,
  map: ClusterMap,
  effects: MongoEffects,
): void {
  const { primaryState, setup } = state;
  const shard = primaryState!.shard!;
  const ownMove = map.moves.find(({ donor }) => donor === setup.cluster!.shard);
  if (shard.donation !== undefined && shard.donation.move.id !== ownMove?.id) {
    shard.donation = undefined;
    effects.cancelTimer("move");
  }
  if (ownMove === undefined || shard.donation !== undefined) return;
  shard.donation = planMigration(state, ownMove);
  sendNext(state, shard.donation, effects);
}

/**
 * Selects as many documents as fit in `rangeSize`, in hash order. Documents with the same key stay
 * together.
 */
function planMigration(state: MemberState, move: Move): OutgoingMigration {
  const { documents, setup, at } = state;
  const candidates: { readonly name: string; readonly hash: string; readonly bytes: number }[] = [];
  const sessionRecords: string[] = [];
  const salt = setup.config.keySalt;
  for (const name of documents.keys()) {
    const version = getNewestVersion(documents, name);
    if (version?.value === undefined || !isInMigratedRange(move, name, version, salt)) continue;
    const { of: documentKey, bytes, isInternal } = version;
    const hash = getCachedKeyHash(documentKey?.key ?? name, salt);
    // A transaction's session record has no key, and migrates with every range.
    if (isInternal && documentKey === undefined) sessionRecords.push(name);
    else candidates.push({ name, hash, bytes: isInternal ? 0 : bytes });
  }
  candidates.sort((one, other) =>
    one.hash === other.hash ? other.bytes - one.bytes : one.hash < other.hash ? -1 : 1,
  );
  let bytes = 0;
  const cutoffIndex = candidates.findIndex((each, index) => {
    bytes += each.bytes;
    return bytes > setup.config.rangeSize && index > 0 && each.hash !== candidates[index - 1]!.hash;
  });
  const selected = cutoffIndex === -1 ? candidates : candidates.slice(0, cutoffIndex);
  return {
    move,
    until: cutoffIndex === -1 ? move.to : candidates[cutoffIndex]!.hash,
    phase: "copying",
    names: [...sessionRecords, ...selected.map(({ name }) => name)],
    changed: new Set(),
    part: undefined,
    sentAt: at,
  };
}

/**
 * Sends the next batch: first the documents not yet copied, then those that changed meanwhile.
 * Requests the commit when none remain.
 */
function sendNext(state: MemberState, migration: OutgoingMigration, effects: MongoEffects): void {
  const { names: uncopied, changed } = migration;
  const isCopied = uncopied.length === 0;
  const batchNames = takeBatch(state, isCopied ? [...changed] : uncopied);
  const isLastBatch = isCopied && batchNames.length === changed.size;
  if (isLastBatch) {
    const isUpToDate = batchNames.length === 0 || buggy(state, "moves-without-the-last-changes");
    // The recipient must have acknowledged at least one part.
    if (isUpToDate && migration.part !== undefined) return requestCommit(state, effects);
    migration.phase = "last-changes";
  }
  if (isCopied) for (const name of batchNames) changed.delete(name);
  else migration.names = uncopied.slice(batchNames.length);
  migration.part = {
    kind: "move-part",
    id: migration.move.id,
    part: (migration.part?.part ?? 0) + 1,
    changes: batchNames.map((name) => readDocumentContent(state, name)),
  };
  migration.sentAt = state.at;
  send(state, migration, effects);
}

/** Session records do not count toward the size of a batch. */
function takeBatch({ documents, setup }: MemberState, names: readonly string[]): readonly string[] {
  let count = 0;
  const end = names.findIndex((name) => {
    if (getNewestVersion(documents, name)!.isInternal !== true) count += 1;
    return count > setup.config.migrationBatchSize;
  });
  return end === -1 ? names : names.slice(0, end);
}

function readDocumentContent({ documents }: MemberState, key: string): Change {
  const { at: _, ...content } = getNewestVersion(documents, key)!;
  return { key, ...content };
}

/** Sends the current part to every member of the recipient, since any may be its primary. */
function send(state: MemberState, { part, move }: OutgoingMigration, effects: MongoEffects): void {
  const { shards } = state.setup.cluster!;
  const bytes = part!.changes.reduce((sum, each) => sum + each.bytes, 0);
  for (const member of shards.find(({ name }) => name === move.recipient)!.members) {
    effects.send(member, part!, bytes);
  }
  effects.setTimer("move", resendAfter, resendAfter);
}

export function onPartResponse(
  state: MemberState,
  _from: Address,
  { kind, id, part }: MovePartResponse,
  effects: MongoEffects,
): void {
  const donation = state.primaryState?.shard?.donation;
  if (donation?.move.id !== id || donation.part?.part !== part) return;
  const { phase } = donation;
  if (phase === "deciding" || phase === "given-up") return;
  if (kind === "part-refused") return abortMigration(state, donation, effects);
  if (phase === "last-changes") return requestCommit(state, effects);
  sendNext(state, donation, effects);
}

/** Asks the config servers to commit. Ownership of the range is unknown until they respond. */
function requestCommit(state: MemberState, effects: MongoEffects): void {
  const donation = state.primaryState!.shard!.donation!;
  donation.phase = "deciding";
  reportOutcome(state, donation, { until: donation.until }, effects);
}

function abortMigration(
  state: MemberState,
  migration: OutgoingMigration,
  effects: MongoEffects,
): void {
  effects.mark("move-given-up");
  migration.phase = "given-up";
  reportOutcome(state, migration, "nothing", effects);
}

function reportOutcome(
  { setup, term }: MemberState,
  { move }: OutgoingMigration,
  moved: MoveOver["moved"],
  effects: MongoEffects,
): void {
  for (const server of setup.cluster!.configServers) {
    effects.send(server, { kind: "move-over", id: move.id, term, moved });
  }
  effects.setTimer("move", resendAfter, resendAfter);
}

export function onMoveTimer(state: MemberState, effects: MongoEffects): void {
  const donation = state.primaryState?.shard?.donation;
  if (donation === undefined) return;
  const { phase, until, sentAt } = donation;
  if (phase === "deciding") return reportOutcome(state, donation, { until }, effects);
  if (phase === "given-up") return reportOutcome(state, donation, "nothing", effects);
  if (state.at - sentAt >= (phase === "copying" ? copyTimeout : criticalSectionTimeout))
    return abortMigration(state, donation, effects);
  send(state, donation, effects);
}
