/** Describes MongoDB for timelines and animations: its members, their data, oplogs and messages. */

import type { Address, AnyMessage, AnyRole } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { Vote } from "../../../sim/systems/mongodb/messages.ts";
import { getOpTimeLsn } from "../../../sim/systems/mongodb/optime.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import type { LogView } from "../../contracts/animation-checks.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus } from "../../contracts/system-checks.ts";
import { messageGroups } from "../../results/message-groups.ts";
import { getOpTimeTerm, getReplicaSetName } from "./entry-times.ts";

/** Implements `SystemChecks.status`: the member's row on the timeline, with its term. */
export function status(role: AnyRole, roleState: unknown): RoleStatus | undefined {
  if (role !== member) return undefined;
  const state = roleState as MemberState;
  const epoch = { name: "term", number: state.term, text: String(state.term) };
  const described = { epoch, group: getReplicaSetName(state), ...describeMember(state) };
  return isAwaitingFirstCommit(state) ? { awaitsReplicas: true, ...described } : described;
}

status.watches = [member];
status.subscriptions = [
  subscribe(member, {
    changes: ["role", "term", "primaryState", "candidacy"],
    during: { role: ["primary"] },
  }),
];

/** True if requests await replication on a new primary that has not yet committed a write. */
function isAwaitingFirstCommit({ primaryState, committed, term, log }: MemberState): boolean {
  if (primaryState === undefined) return false;
  if (primaryState.waiting.length + primaryState.counting.length === 0) return false;
  // A new primary's no-ops can commit one heartbeat before its first write.
  const isNoop = recordAt(log, getOpTimeLsn(committed))?.changes.length === 0;
  return term > 1 && (isNoop || getOpTimeTerm(committed) < term);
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
