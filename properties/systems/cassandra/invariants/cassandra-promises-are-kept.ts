import type { Address } from "../../../../sim/kernel/role.ts";
import type {
  CassandraRecord,
  PrepareResponse,
} from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { findLatestProposal, getBallotTimestamp, mayAcceptBallot } from "../rules/ballots.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

/** The latest ballots for one key that a replica has flushed. */
interface FlushedBallots {
  promised: number;
  /** The latest ballot that the replica has accepted or committed. */
  accepted: number;
}

/**
 * Tracks the ballots that each replica has flushed. A replica that loses its disk must keep only
 * the promises that it makes afterward.
 */
export const cassandraPromisesAreKept = defineInvariant({
  name: "cassandra-promises-are-kept",
  label: "Paxos promises are kept",
  aspect: "other",
  violation: "a replica broke its Paxos promise",
  statement:
    "A replica logs a Paxos promise before sending it, then accepts no earlier ballot, and remembers its synced promises and accepted proposals across restarts.",
  source: "Lamport 2001, §2.2; Cassandra's Paxos.md",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /** By node, then by key. */
    const flushed = new Map<Address, Map<string, FlushedBallots>>();
    return (step) => {
      const {
        event,
        effects,
        actor: { address, state },
      } = tracker.observe(step);
      // A step without an event is the node's start.
      if (event === undefined && (tracker.hasLostData || !flushed.has(address)))
        flushed.set(address, new Map());
      const ballots = flushed.get(address)!;
      if (event === undefined) {
        for (const key of tracker.losses.listUnsyncedPaxosKeys()) ballots.delete(key);
        return checkBallotsRemembered(state, ballots, ballots.keys());
      }
      let error: string | undefined;
      if (event.kind === "persisted")
        error = checkBallotsRemembered(state, ballots, recordBallots(ballots, event.record));
      for (const effect of effects) {
        const message = effect.kind === "send" ? effect.message : undefined;
        if (message?.kind === "promise" && message.isGiven) {
          if (event.kind !== "persisted")
            return `${address} sent its promise for ballot ${message.ballot} before flushing it`;
          error ??= checkProposalsUnexpired(state, message, event.at);
        }
        if (effect.kind !== "persist") continue;
        const { record } = effect;
        if (record.kind !== "accepted" && record.kind !== "promised") continue;
        const promised = ballots.get(record.key)?.promised ?? 0;
        if (promised === 0) continue;
        count();
        const { ballot } = record.kind === "accepted" ? record.proposal : record;
        if (mayAcceptBallot(ballot, promised, state.setup.cluster.members.length)) continue;
        return `${address} ${record.kind} ballot ${ballot} for ${record.key} after promising ballot ${promised}`;
      }
      return error;
    };
  },
});

function recordBallots(
  ballots: Map<string, FlushedBallots>,
  record: CassandraRecord,
): readonly string[] {
  const raise = (key: string, promised: number, accepted: number): string => {
    const known = ballots.get(key) ?? { promised, accepted };
    ballots.set(key, {
      promised: Math.max(known.promised, promised),
      accepted: Math.max(known.accepted, accepted),
    });
    return key;
  };
  switch (record.kind) {
    case "promised":
      return [raise(record.key, record.ballot, 0)];
    case "accepted":
      return [raise(record.key, record.proposal.ballot, record.proposal.ballot)];
    case "row":
      return record.ballot === undefined ? [] : [raise(record.key, 0, record.ballot)];
    case "rows":
      return (record.acceptors ?? []).map(({ key, acceptor }) =>
        raise(key, acceptor.promised, findLatestProposal(acceptor)),
      );
    default:
      return [];
  }
}

function checkBallotsRemembered(
  { self, acceptors }: NodeState,
  ballots: ReadonlyMap<string, FlushedBallots>,
  keys: Iterable<string>,
): string | undefined {
  for (const key of keys) {
    const { promised, accepted } = ballots.get(key)!;
    const acceptor = acceptors.get(key);
    if ((acceptor?.promised ?? 0) < promised)
      return `${self} forgot its promise of ballot ${promised} for ${key}`;
    if (findLatestProposal(acceptor) < accepted)
      return `${self} forgot the proposal for ${key} that it accepted under ballot ${accepted}`;
  }
  return undefined;
}

/** A promise must not include an expired proposal, which could restore a deleted row. */
function checkProposalsUnexpired(
  { self, setup }: NodeState,
  { accepted, committed }: PrepareResponse,
  at: number,
): string | undefined {
  const expired = [accepted, committed].find(
    (each) =>
      each?.row !== undefined &&
      getBallotTimestamp(each.ballot, setup.cluster.members.length) < at - setup.config.gcGrace,
  );
  return (
    expired &&
    `${self} reported the proposal of ballot ${expired.ballot}, which is older than gc_grace_seconds and could undo a delete`
  );
}
