import { getCachedKeyHash } from "../../../../sim/parts/items/key-hash.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import {
  type ClusterMap,
  type Move,
  mapDocumentName,
} from "../../../../sim/systems/mongodb/sharding/cluster-map.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import {
  findViolation,
  formatContent,
  isSameContent,
} from "../../../history-analysis/rules/expected-write.ts";
import { getReplicaSetName } from "../entry-times.ts";
import { type OplogTree, trackOplogs } from "../oplog-tree.ts";
import type { MemberStep } from "../replication-progress.ts";

/** A shard's documents, given by its oplog entries and the optime at which its oplog ends. */
interface ShardContents {
  readonly tree: OplogTree;
  readonly last: number;
}

type OfferedMove = Move & { readonly term: number; readonly salt: string | undefined };

/**
 * A `Move` is the migration of a range of key hashes from a donor shard to a recipient. Its batches are
 * "move-part" messages, and its phase is "deciding" once the donor has asked to commit it.
 */
export const mongodbMigrationsAreComplete = defineInvariant({
  name: "mongodb-migrations-are-complete",
  label: "range migrations are complete",
  aspect: "consistency",
  violation: "a range migration was incomplete",
  statement:
    "When a donor asks to commit a migration, the recipient has exactly its documents and their transaction records, and the donor stops serving the range until it knows the outcome.",
  source: "MongoDB's manual, range migration procedure",
  watches: [member],
  appliesTo: (first) => first.by(member)!.actor.state.setup.cluster?.shard !== undefined,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    /** By recipient and migration: its contents after the latest batch. */
    const received = new Map<string, ShardContents>();
    /** By donor: the latest range that it has asked to hand over. */
    const offered = new Map<string, OfferedMove>();
    return (step) => {
      const { actor, event } = step;
      const { primaryState, last, term } = actor.state;
      const tree = updateTree(actor);
      if (primaryState === undefined || event?.kind !== "message") return undefined;
      const { message } = event;
      const shard = getReplicaSetName(actor.state);
      const { reception, donation } = primaryState.shard!;
      if (message.kind === "move-part" && reception?.move.id === message.id)
        received.set(`${shard} ${message.id}`, { tree, last });
      const range = offered.get(shard);
      if (donation?.phase === "deciding" && donation.move.id > (range?.id ?? 0)) {
        const salt = actor.state.setup.config.keySalt;
        const move = { ...donation.move, to: donation.until, term, salt };
        offered.set(shard, move);
        count();
        const copy = received.get(`${move.recipient} ${move.id}`);
        const problem =
          copy === undefined ? "has received nothing" : compareRange(move, { tree, last }, copy);
        return (
          problem &&
          `${actor.address} asked to commit migration ${move.id}, but ${move.recipient} ${problem}`
        );
      }
      if (range === undefined || term < range.term) return undefined;
      const key = findServedKey(step, range);
      if (key === undefined || knowsOutcome(range, { tree, last })) return undefined;
      return `${actor.address} served ${key} before it knew the outcome of migration ${range.id}`;
    };
  },
});

/** Returns the key of a routed request for the range, unless the member rejected or queued it. */
function findServedKey(
  { event, effects, actor: { state } }: MemberStep,
  range: OfferedMove,
): string | undefined {
  if (event?.kind !== "message" || event.message.kind !== "ask") return undefined;
  const { request, shardVersion } = event.message;
  const isSingleKey = request.key !== "" && !("index" in request);
  if (shardVersion === undefined || !isSingleKey || !isInRange(range, request.key))
    return undefined;
  const isRejected = effects.some((each) =>
    each.kind === "send"
      ? each.message.kind === "stale-config" || each.message.kind === "not-primary"
      : each.kind === "mark" && each.name === "copy-ignored",
  );
  const isQueued = state.cluster!.awaitingMap.some(
    ({ routed }) => routed.request.request === request.request,
  );
  return isRejected || isQueued ? undefined : request.key;
}

const isInRange = ({ from, to, salt }: OfferedMove, key: string): boolean =>
  getCachedKeyHash(key, salt) >= from && (to === undefined || getCachedKeyHash(key, salt) < to);

function knowsOutcome({ id, donor }: OfferedMove, { tree, last }: ShardContents): boolean {
  const text = tree.read(mapDocumentName, last)?.change.value;
  if (text === undefined) return false;
  const { version, moves }: ClusterMap = JSON.parse(String(text));
  return version > id && !moves.some((each) => each.id === id && each.donor === donor);
}

function compareRange(
  move: OfferedMove,
  donor: ShardContents,
  recipient: ShardContents,
): string | undefined {
  return findViolation(new Set([...donor.tree.keys(), ...recipient.tree.keys()]), (key) => {
    const original = donor.tree.read(key, donor.last);
    const copy = recipient.tree.read(key, recipient.last)?.change;
    if (isSameContent(original?.change, copy)) return undefined;
    const { of: documentKey, isInternal } = original?.change ?? copy!;
    // A transaction record belongs to the range if its transaction wrote there.
    const belongs =
      isInternal && documentKey === undefined
        ? donor.tree
            .entryAt(original?.at ?? 0)
            ?.changes.some(
              (each) => each.request !== undefined && isInRange(move, each.of?.key ?? each.key),
            )
        : isInRange(move, documentKey?.key ?? key);
    return belongs
      ? `has ${formatContent(copy)} for ${key}, but the donor has ${formatContent(original?.change)}`
      : undefined;
  });
}
