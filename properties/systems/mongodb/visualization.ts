/** Describes MongoDB for timelines and animations: its members, their data, oplogs and messages. */

import type { Address, AnyMessage, AnyRole } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import { getRequiredCopies } from "../../../sim/systems/mongodb/concerns.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { MemberSetup } from "../../../sim/systems/mongodb/member-setup.ts";
import type { Vote } from "../../../sim/systems/mongodb/messages.ts";
import { needsDisk } from "../../../sim/systems/mongodb/oplog-writer.ts";
import { getOpTimeLsn } from "../../../sim/systems/mongodb/optime.ts";
import type { MemberState, Waiter } from "../../../sim/systems/mongodb/state.ts";
import { electionJitter, isElectable } from "../../../sim/systems/mongodb/terms.ts";
import type { LogView } from "../../contracts/animation-checks.ts";
import type { ElectionRules, FailoverStatus } from "../../contracts/failover-status.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus } from "../../contracts/system-checks.ts";
import { messageGroups } from "../../results/message-groups.ts";
import { getReplicaSetName } from "./entry-times.ts";

/** Implements `SystemChecks.status`: the member's row on the timeline, with its term. */
export function status(role: AnyRole, roleState: unknown): RoleStatus | undefined {
  if (role !== member) return undefined;
  const state = roleState as MemberState;
  const epoch = { name: "term", number: state.term, text: String(state.term) };
  const { rules } = describeSet(state.setup);
  const group = getReplicaSetName(state);
  return { epoch, group, rules, ...describeMember(state), ...findObstacle(state) };
}

status.watches = [member];
status.subscriptions = [
  subscribe(member, {
    changes: ["role", "term", "primaryState", "candidacy"],
    receives: ["heartbeat-reply"],
    during: { role: ["primary"] },
  }),
];

const sets = new WeakMap<MemberSetup, { rules: ElectionRules; dataMembers: readonly string[] }>();

function describeSet(setup: MemberSetup) {
  const { members, config } = setup;
  if (!sets.has(setup))
    sets.set(setup, {
      rules: {
        voters: members.map(({ address }) => address),
        detectionTime: Math.round(config.electionTimeout * (1 + electionJitter)),
      },
      dataMembers: members.flatMap(({ address, isArbiter }) => (isArbiter ? [] : address)),
    });
  return sets.get(setup)!;
}

/** The newest waiter of each queue that only reads precede. */
const searchedReads = new WeakMap<readonly Waiter[], Waiter>();

function findOldestWrite(waiting: readonly Waiter[]): Waiter | undefined {
  if (!waiting[0]?.isRead) return waiting[0];
  let next = waiting.lastIndexOf(searchedReads.get(waiting)!) + 1;
  while (waiting[next]?.isRead) searchedReads.set(waiting, waiting[next++]!);
  return waiting[next];
}

function findObstacle(state: MemberState): FailoverStatus | undefined {
  const { role, primaryState, candidacy, primaryAt, journal, setup } = state;
  if (primaryState === undefined) {
    if (!isElectable(state)) return { obstacle: "never-promoted" };
    // A failed dry run stays in the state after the member has heard from a primary again.
    const isCandidate = candidacy && primaryAt <= (candidacy.startedAt ?? primaryAt);
    return role === "secondary" && !isCandidate ? { obstacle: "detection" } : undefined;
  }
  if (primaryState.handingOverSince !== undefined) return { obstacle: "handover" };
  const [counted] = primaryState.counting;
  // A linearizable read waits for a majority too, but delays no write.
  const oldest = counted ?? findOldestWrite(primaryState.waiting);
  if (oldest === undefined) return undefined;
  const concern = counted?.concern ?? "majority";
  if (needsDisk(state, concern) && journal.durableUpTo < oldest.upTo) return { obstacle: "disk" };
  const members = describeSet(setup).dataMembers;
  const majority = Math.floor(setup.members.length / 2) + 1;
  const size = counted ? getRequiredCopies(concern) : Math.min(majority, members.length);
  const hasArbiter = members.length < setup.members.length;
  return { awaitsReplicas: true, quorum: { members, size, hasArbiter } };
}

function describeMember({ role, primaryState, candidacy }: MemberState): Omit<RoleStatus, "epoch"> {
  if (candidacy !== undefined) {
    return {
      text: "candidate",
      state: "electing",
      does: "has lost contact with the primary and requests votes from the other members",
    };
  }
  switch (role) {
    case "primary":
      return primaryState?.isWritable === true
        ? { text: "primary", state: "serving", meaning: "primary (one color per term)" }
        : {
            text: "catching up",
            state: "electing",
            pattern: "striped",
            meaning: "elected, catching up with other members",
            afterElection: "catching up",
            does: "is elected, and checks the other members for newer entries before it accepts writes",
          };
    case "secondary":
    case "arbiter":
      return { text: role, state: "standby", ...(role === "arbiter" && { holdsNoData: true }) };
    case "rolling-back":
      return { text: "rolling back", state: "recovering", pattern: "striped" };
    case "initial-sync":
      return { text: "initial sync", state: "recovering" };
  }
}

/** Implements `SystemChecks.copyAt`: the value that a read from this member alone would return. */
export function copyAt(world: World, address: Address, item: ItemKey): string | undefined {
  const state = world.at(address, member)?.state;
  if (state === undefined || state.spec.isArbiter) return undefined;
  return String(state.documents.get(itemName(item))?.at(-1)?.value ?? "nothing");
}

export function readLog(role: AnyRole, state: unknown): LogView | undefined {
  if (role !== member) return undefined;
  const { log, journal, committed, term, vote } = state as MemberState;
  return {
    last: log.last,
    durable: getOpTimeLsn(journal.durableUpTo),
    committed: Math.min(log.last, getOpTimeLsn(committed)),
    vote: `${vote.term === term ? "voted in " : ""}term ${term}`,
    getEpoch: (lsn) => recordAt(log, lsn)?.term,
  };
}

export function explainMessage(message: AnyMessage, to: string): string | undefined {
  const { isDryRun, isGranted, term } = message as Vote;
  const round = isDryRun ? "in a dry run" : `in term ${term}`;
  return {
    batch: `sends its commit point and any new oplog entries to ${to}`,
    position: `reports replication progress to ${to}`,
    "request-vote": `asks ${to} for its vote ${round}`,
    vote: `votes ${isGranted ? "for" : "against"} ${to} ${round}`,
  }[message.kind];
}

/**
 * "tail" streams the oplog, "copy" is an initial sync, "move" and "part" migrate data between
 * shards, "stand-now" makes a member start an election, and "map" is the routing table of shards.
 */
export const messageGroup = messageGroups({
  request: "ask answer not-primary stale-config",
  replication:
    "tail stop-tailing batch cannot-tail position ask-copy copy move-part part-kept part-refused move-over",
  membership: "request-vote vote stand-now",
  background:
    "heartbeat heartbeat-reply hello hello-reply ask-map cluster-map newer-map ask-size size",
});

export const highlights: readonly Highlight[] = [
  { mark: "rolled-back", words: "rolls back writes that the new primary does not have" },
  { mark: "stepped-down", words: "steps down" },
  { mark: "election-started", words: "starts an election" },
  { mark: "primary-serves", words: "starts accepting writes as primary" },
];
