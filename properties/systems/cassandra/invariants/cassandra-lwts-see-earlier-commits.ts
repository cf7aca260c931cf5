import type { Address } from "../../../../sim/kernel/role.ts";
import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { KeyedRow } from "../../../../sim/systems/cassandra/rows.ts";
import type { NodeState, PaxosCall } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Finding, Step, World } from "../../../contracts/property.ts";
import { listReplicaCounts } from "../copies.ts";
import { findLatestProposal, getCommitted } from "../rules/ballots.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { type ClusterTracker, getTracker } from "../tracking/cluster-tracker.ts";
import type { BallotRow, KeyBallots, Round } from "../tracking/paxos-rounds.ts";
import type { TrackedRequest } from "../tracking/tracked-request.ts";

/**
 * Follows the Paxos rounds of each key. A commit needs a majority of acceptors, and a row read
 * under a later ballot must be at least as new as the last committed write. After a disk loss or an
 * unsafe ring change, checking resumes with the first ballot above all earlier ones.
 */
export const cassandraLwtsSeeEarlierCommits = defineInvariant({
  name: "cassandra-lwts-see-earlier-commits",
  label: "lightweight transactions see earlier commits",
  aspect: "consistency",
  violation: "a lightweight transaction missed a commit or its quorum",
  statement:
    "A lightweight transaction commits only after a majority accepted it, and sees every write committed under an earlier ballot. Each commit reaches a majority before the next proposal, which has a later timestamp.",
  source: "Lamport 2001, §2.2; Cassandra's Paxos.md",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck: ({ world, count }) => new AgreementChecker(world, count),
});

const [maxRounds, maxReads] = [1 << 14, 1 << 12];

class AgreementChecker {
  allowed: Partial<Finding> | undefined;
  private readonly count: () => void;
  private readonly tracker: ClusterTracker;
  private readonly keys = new Map<string, KeyBallots>();
  private readonly rounds = new RecentMap<string, Round>(maxRounds);
  private readonly world: World;
  private ring = "";
  private nextRing = "";
  private readonly serialReads = new RecentMap<RequestId, PaxosCall>(maxReads);
  private readonly ownProposals = new WeakMap<PaxosCall, Round>();
  private unsafeChanges = 0;
  private replicaCounts: readonly number[] | undefined;

  constructor(world: World, count: () => void) {
    this.count = count;
    this.world = world;
    this.tracker = getTracker(world);
  }

  afterStep(step: Step): string | undefined {
    const { tracker } = this;
    const { event, effects, actor } = tracker.observe(step);
    const { state } = actor;
    this.exemptAfterLoss(event === undefined);
    if (this.keys.size === 0 && state.paxos.size === 0) return undefined;
    if (event?.kind === "persisted" && event.record.kind === "accepted") {
      this.rounds
        .get(`${event.record.proposal.ballot} ${event.record.key}`)
        ?.acceptors.add(state.self);
    }
    let error = this.ring === tracker.ring.ring ? undefined : this.checkRingChange();
    if (this.nextRing !== tracker.ring.nextRing) this.recordAcceptorsBeforeChange();
    for (const effect of effects) {
      if (effect.kind === "send") error ??= this.checkOutput(state, effect.message);
      else if (effect.kind === "persist") error ??= this.checkOutput(state, effect.record);
    }
    for (const { tracked } of tracker.completed) error ??= this.completeRead(state, tracked);
    for (const paxos of tracker.proposed) error ??= this.propose(state, paxos);
    return error;
  }

  private exemptAfterLoss(isStart: boolean): void {
    const { hasLostData, ring, losses } = this.tracker;
    if (hasLostData || ring.unsafeChanges !== this.unsafeChanges) {
      this.unsafeChanges = ring.unsafeChanges;
      for (const ballots of this.keys.values()) ballots.exemptUpTo = ballots.highest;
    }
    if (!isStart) return;
    for (const key of [...losses.listUnsyncedKeys(), ...losses.listUnsyncedPaxosKeys()]) {
      const ballots = this.keys.get(key);
      if (ballots !== undefined) ballots.exemptUpTo = ballots.highest;
    }
  }

  /** A prepare or the coordinator's own promise begins a round. A write with a ballot commits it. */
  private checkOutput(state: NodeState, output: CassandraMessage | CassandraRecord) {
    if (output.kind === "prepare") return this.beginRound(state, output.call);
    if (output.kind === "promised" && output.tell.to === state.self)
      return this.beginRound(state, output.tell.call);
    if ((output.kind !== "write" && output.kind !== "row") || output.ballot === undefined)
      return undefined;
    return this.commit(state, output, output.ballot);
  }

  private beginRound(
    { self, paxos, ring, nextRing, setup: { cluster } }: NodeState,
    call: number,
  ): string | undefined {
    const begun = paxos.get(call);
    if (begun === undefined) return undefined;
    const { key, ballot, serial, request } = begun;
    if (request.kind === "get") this.serialReads.set(request.request, begun);
    const ballots = this.keys.get(key) ?? { highest: 0, exemptUpTo: 0, quorums: new Set() };
    this.keys.set(key, ballots);
    ballots.highest = Math.max(ballots.highest, ballot);
    const local = cluster.dataCentres.indexOf(cluster.places[self]!.dataCentre);
    const counts = (this.replicaCounts ??= listReplicaCounts(this.tracker.setup));
    const total = counts.reduce((sum, each) => sum + each);
    const voters = serial === "SERIAL" ? total : counts[local]!;
    ballots.quorums.add(voters === total ? -1 : local);
    // A restarted coordinator may use a ballot again; the acceptors of its first use remain.
    const name = `${ballot} ${key}`;
    const acceptors = this.rounds.get(name)?.acceptors ?? new Set<Address>();
    this.rounds.set(name, { ring, nextRing, voters, acceptors, isCommitted: false });
    if (begun.stage === "prepare" && ballot <= begun.highest)
      return `r${request.request} retried with ballot ${ballot}, although it had seen ballot ${begun.highest}`;
    const [acceptor] = this.ownProposals.get(begun)?.acceptors ?? [];
    return (
      acceptor &&
      `r${request.request} started over after ${acceptor} had accepted its write of ${key}, which may still be committed`
    );
  }

  private commit(state: NodeState, { key, row }: KeyedRow, ballot: number): string | undefined {
    const round = this.rounds.get(`${ballot} ${key}`);
    if (round === undefined || round.isCommitted) return undefined;
    round.isCommitted = true;
    if (2 * round.acceptors.size <= round.voters) {
      return `${state.self} committed ballot ${ballot} for ${key}, which only ${round.acceptors.size} of ${round.voters} replicas had accepted on disk`;
    }
    const ballots = this.exemptIfRingIsStale(key, round);
    const committed = { ballot, timestamp: getLatestTimestamp(row) };
    if (ballot > (ballots.committed?.ballot ?? 0)) ballots.committed = committed;
    // A serial read that did not see an unfinished write has ruled it out, so that write must never
    // be committed later.
    const revived =
      ballots.read &&
      round.firstProposal &&
      this.checkSeesCommit(state, key, round.firstProposal, ballots.read);
    return (
      revived ?? (ballots.proposed && this.checkSeesCommit(state, key, committed, ballots.proposed))
    );
  }

  private completeRead(
    state: NodeState,
    { request, key, isSerial }: TrackedRequest,
  ): string | undefined {
    const paxos = isSerial ? this.serialReads.get(request.request) : undefined;
    const round = paxos && this.rounds.get(`${paxos.ballot} ${key}`);
    // A LOCAL_SERIAL read need not see the writes of other data centers.
    if (paxos?.row === undefined || round === undefined || this.keys.get(key)!.quorums.size > 1)
      return undefined;
    const ballots = this.exemptIfRingIsStale(key, round);
    const read = { ballot: paxos.ballot, timestamp: getLatestTimestamp(paxos.row) };
    if (read.ballot > (ballots.read?.ballot ?? 0)) ballots.read = read;
    return ballots.committed && this.checkSeesCommit(state, key, ballots.committed, read);
  }

  private propose(state: NodeState, paxos: PaxosCall): string | undefined {
    const { key, ballot, row, proposal, isForeignProposal, promises } = paxos;
    const round = this.rounds.get(`${ballot} ${key}`);
    if (round === undefined) return undefined;
    const ballots = this.exemptIfRingIsStale(key, round);
    const repeated = Math.max(...promises.map(({ accepted }) => accepted?.ballot ?? 0));
    round.firstProposal = isForeignProposal
      ? this.rounds.get(`${repeated} ${key}`)?.firstProposal
      : proposal && { ballot, timestamp: getLatestTimestamp(proposal) };
    if (isForeignProposal) return undefined;
    const superseded = this.checkSupersession(state, paxos, round);
    if (superseded !== undefined || proposal === undefined || row === undefined) return superseded;
    this.ownProposals.set(paxos, round);
    const proposed = { ballot, timestamp: getLatestTimestamp(row) };
    if (ballot > (ballots.proposed?.ballot ?? 0)) ballots.proposed = proposed;
    return ballots.committed && this.checkSeesCommit(state, key, ballots.committed, proposed);
  }

  /**
   * A new proposal replaces the one that each replica has accepted, so the latest commit must be on a
   * majority by then. A write also needs a later timestamp, or that commit would hide it.
   */
  private checkSupersession(
    state: NodeState,
    { key, ballot, proposal }: PaxosCall,
    { voters, ring, nextRing }: Round,
  ): string | undefined {
    const { committed, quorums } = this.keys.get(key)!;
    if (quorums.size > 1) return undefined;
    if (committed === undefined || !this.isBinding(state, key, committed, ballot)) return undefined;
    if (proposal !== undefined && getLatestTimestamp(proposal) <= committed.timestamp)
      return `ballot ${ballot} proposed a write of ${key} whose timestamp is not later than that of the committed ballot ${committed.ballot}`;
    // Pending replicas vote too.
    const replicas = [
      ...new Set([ring, nextRing].flatMap((each) => this.tracker.listReplicas(key, each))),
    ];
    const unaware = replicas.filter((each) =>
      this.lacksBallot(each, key, committed.ballot, getCommitted),
    );
    if (2 * (replicas.length - unaware.length) > voters) return undefined;
    return `ballot ${ballot} made a new proposal for ${key} while ${unaware.join(", ")} still lacked the commit of ballot ${committed.ballot}`;
  }

  private recordAcceptorsBeforeChange(): void {
    this.nextRing = this.tracker.ring.nextRing;
    for (const [key, ballots] of this.keys) {
      const round = ballots.committed && this.rounds.get(`${ballots.committed.ballot} ${key}`);
      if (ballots.committed === undefined || round === undefined) continue;
      const replicas = this.tracker.listReplicas(key);
      const holders = replicas.filter((address) => round.acceptors.has(address)).length;
      ballots.beforeChange = {
        ballot: ballots.committed.ballot,
        holders,
        replicas: replicas.length,
      };
    }
  }

  /**
   * After a ring change, every majority of the new replicas must still learn of the latest commit.
   * A new replica must also know what the one that it replaces knew.
   */
  private checkRingChange(): string | undefined {
    this.ring = this.tracker.ring.ring;
    for (const [key, { committed, exemptUpTo, beforeChange }] of this.keys) {
      const round = committed && this.rounds.get(`${committed.ballot} ${key}`);
      if (committed === undefined || round === undefined || committed.ballot <= exemptUpTo)
        continue;
      const replicas = this.tracker.listReplicas(key);
      const unaware = replicas.filter((each) => this.lacksBallot(each, key, committed.ballot));
      const isSame =
        beforeChange?.ballot === committed.ballot && beforeChange.replicas === replicas.length;
      const needed = Math.max(round.voters / 2, isSame ? beforeChange.holders : 0);
      if (replicas.length - unaware.length >= needed) continue;
      return `after a ring change, the committed ballot ${committed.ballot} for ${key} is unknown to ${unaware.join(", ")}`;
    }
    return undefined;
  }

  /** Whether a replica is running and its Paxos state has not reached `ballot`. */
  private lacksBallot(
    replica: Address,
    key: string,
    ballot: number,
    read = findLatestProposal,
  ): boolean {
    const acceptors = this.world.at(replica, node)?.state.acceptors;
    return acceptors !== undefined && read(acceptors.get(key)) < ballot;
  }

  /** Whether a round with this ballot must take the committed write into account. */
  private isBinding(
    { setup: { config } }: NodeState,
    key: string,
    committed: BallotRow,
    ballot: number,
  ): boolean {
    if (committed.ballot >= ballot || committed.ballot <= this.keys.get(key)!.exemptUpTo)
      return false;
    // Paxos state expires after gc_grace_seconds, like tombstones.
    const hasExpired = committed.timestamp < this.tracker.maxClock - config.gcGrace;
    return !hasExpired && !this.tracker.mayBePurged(key, committed.timestamp, config);
  }

  private exemptIfRingIsStale(key: string, round: Round): KeyBallots {
    const ballots = this.keys.get(key)!;
    if (!this.tracker.ring.isCurrent(round)) {
      ballots.exemptUpTo = ballots.highest;
      this.tracker.staleRingKeys.add(key);
    }
    return ballots;
  }

  /** A row that was read under a later ballot must not be older than the committed write. */
  private checkSeesCommit(
    state: NodeState,
    key: string,
    committed: BallotRow,
    read: BallotRow,
  ): string | undefined {
    if (!this.isBinding(state, key, committed, read.ballot)) return undefined;
    this.count();
    if (read.timestamp >= committed.timestamp) return undefined;
    if (this.keys.get(key)!.quorums.size === 1)
      return `ballot ${read.ballot} read ${key} without seeing the write of the earlier ballot ${committed.ballot}, which has been committed`;
    this.allowed ??= {
      reason: `a lightweight transaction on ${key} missed a write that another data center had committed`,
      at: this.world.now,
      anomaly: {
        name: "conflicting-lwts",
        commonName: "conflicting lightweight transactions in different data centers",
      },
      allowedBecause: "LOCAL_SERIAL quorums do not overlap with quorums of other data centers",
    };
    return undefined;
  }
}
