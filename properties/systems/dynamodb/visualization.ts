/** How reports draw DynamoDB: replica statuses, message groups and highlighted failover events. */

import type { RoleView } from "../../../sim/kernel/observer.ts";
import type { Address, AnyMessage, AnyRole } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import type { Placement } from "../../../sim/kernel/topology.ts";
import { lookUp } from "../../../sim/parts/collections/ordered-map.ts";
import { findUnmetCondition } from "../../../sim/parts/consensus/lease.ts";
import type { LeaderHealth, Prepare } from "../../../sim/parts/consensus/messages.ts";
import { readKeySalt } from "../../../sim/parts/items/key-hash.ts";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { formatBallot, getBallotRound } from "../../../sim/parts/replication/ballot.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import type {
  IndexWrite,
  InternalRequest,
  Replicate,
} from "../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { Forward } from "../../../sim/systems/dynamodb/messages/routing.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import type { LogView, PropagatedUpdate } from "../../contracts/animation-checks.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus } from "../../contracts/system-checks.ts";
import { messageGroups } from "../../results/message-groups.ts";
import { owns } from "./rules/key-range.ts";

const statuses: Readonly<Record<ReplicaState["role"], Omit<RoleStatus, "text" | "epoch">>> = {
  leader: { state: "serving", meaning: "leader (one color per ballot)" },
  waiting: {
    state: "electing",
    pattern: "striped",
    meaning: "elected, waiting for the old lease to expire",
    does: "is elected but cannot serve requests until a write quorum has its log and the old leader's lease expires, including the margin for clock error",
  },
  candidate: {
    state: "electing",
    does: "runs for leader and requests promises from the other replicas",
  },
  asking: {
    state: "electing",
    pattern: "dashed",
    meaning: "asking peers about the leader",
    does: "has lost contact with the leader and asks the other replicas whether they can reach it",
  },
  follower: { state: "standby", obstacle: "detection" },
  joining: { state: "recovering", isEmpty: true },
  recovering: { state: "recovering", isEmpty: true },
};

const activities = {
  "first-commit": "replicating the new leader's log",
  "own-lease": "acquiring the new lease",
  "old-lease": "waiting for the old lease",
};

export function status(
  role: AnyRole,
  roleState: unknown,
  clock = 0 as LocalTime,
): RoleStatus | undefined {
  if (role !== replica) return undefined;
  const state = roleState as ReplicaState;
  const { role: text, promised, members, setup } = state;
  const afterElection =
    text === "waiting" ? activities[findUnmetCondition(state, clock) ?? "old-lease"] : undefined;
  const obstacle =
    (state.successor && "handover") ??
    (text === "follower" && (setup.kind === "log" || state.draining)
      ? "never-promoted"
      : statuses[text].obstacle);
  const known = lastStatuses.get(state);
  if (
    known?.text === text &&
    known.epoch?.number === promised &&
    known.afterElection === afterElection &&
    known.obstacle === obstacle &&
    known.rules?.voters === members
  )
    return known;
  const { writeQuorum, failureDetectionTimeout, failureDetectionJitter } = setup.config;
  // The value 2 stands for a majority, which the voters already cover.
  const needsMore = writeQuorum > 2 && (text === "leader" || text === "waiting");
  const created = {
    text,
    epoch: { name: "ballot", number: promised, text: formatBallot(promised) },
    rules: { voters: members, detectionTime: failureDetectionTimeout + failureDetectionJitter },
    quorum: needsMore ? { members, size: Math.min(writeQuorum, members.length) } : undefined,
    ...statuses[text],
    ...(obstacle && { obstacle }),
    ...(afterElection && { afterElection }),
  };
  lastStatuses.set(state, created);
  return created;
}

status.watches = [replica];
status.subscriptions = [
  subscribe(replica, {
    changes: ["role", "promised", "members", "successor", "draining"],
    during: { role: ["waiting"] },
  }),
];

/** Caches each replica's status, because triggered faults read it after every step. */
const lastStatuses = new WeakMap<ReplicaState, RoleStatus>();

/** The value that a read from this replica alone would return. */
export function copyAt(world: World, at: Address, item: ItemKey): string | undefined {
  const { range, items, setup } = world.at(at, replica)?.state ?? {};
  // A standalone replication group stores items under the request's key, without encoding it.
  const key =
    item.table === undefined ? itemName(item) : itemKey(item.key, item.sort, setup?.config.keySalt);
  if (range === undefined || setup?.table !== item.table || !owns(range, key)) return undefined;
  return String((items && lookUp(items, key)?.value) ?? "nothing");
}

export const appliedPosition = ({ state }: RoleView<unknown, unknown>): number | undefined =>
  (state as Partial<ReplicaState>).committed;

/** The partitions of a GSI belong to a table named "table/index". */
export function stores({ role, setup }: Placement): string | undefined {
  if (role !== replica) return undefined;
  return (setup as ReplicaState["setup"]).table?.includes("/") === true ? "GSI" : "table";
}

/**
 * Returns the request ID if the message carries an index write or a replicated write of the item.
 * The key of an index entry ends with the key of its item.
 */
export function carriedBy(message: AnyMessage, item: ItemKey): number | undefined {
  const carried = unwrap(message);
  if (carried.kind !== "index-write" && carried.kind !== "replicate") return undefined;
  const { key, request } = carried as InternalRequest;
  return key.endsWith(itemKey(item.key, item.sort, readKeySalt(key))) ? request : undefined;
}

const unwrap = (message: AnyMessage): AnyMessage =>
  message.kind === "forward" ? (message as Forward).request : message;

export function readUpdate(message: AnyMessage): PropagatedUpdate {
  const update = unwrap(message) as IndexWrite | Replicate;
  const { table, value } = update;
  return update.kind === "index-write"
    ? { id: String(update.source), table, value, version: update.source }
    : { id: `${update.version.region} ${update.version.stamp}`, table, value };
}

export function readLog(role: AnyRole, state: unknown): LogView | undefined {
  if (role !== replica) return undefined;
  const { log, durable, committed, promised } = state as ReplicaState;
  // The proposer's letter in "2.b" would look like a zone.
  const vote = promised > 0 ? `promised ballot ${getBallotRound(promised)}` : "";
  return { last: log.last, durable, committed, vote, getEpoch: (at) => recordAt(log, at)?.ballot };
}

export function explainMessage(message: AnyMessage, to: string): string | undefined {
  const { ballot } = message as Prepare;
  if (message.kind === "prepare") return `asks ${to} to promise ballot ${getBallotRound(ballot)}`;
  if (message.kind === "promised")
    return `promises ${to} to reject ballots below ${getBallotRound(ballot)}, and reports its log and the leases that it granted`;
  return {
    forward: `forwards the request to ${to}`,
    append: `replicates its new log entries to ${to}`,
    "append-ack": `acknowledges to ${to} that the entries are on its disk`,
    "commit-notice": `sends its commit point to ${to}`,
    "ask-leader-health": `asks ${to} whether it can reach the leader`,
    "leader-health": `tells ${to} that it ${(message as LeaderHealth).healthy ? "can" : "cannot"} reach the leader`,
    "not-leader": `tells ${to} that it cannot serve as leader`,
    "index-write": `sends the GSI update to ${to}`,
    replicate: `sends the item and its timestamp to ${to}`,
  }[message.kind];
}

export const messageGroup = messageGroups({
  request:
    "forward not-leader wrong-partition out-of-range look-up routes-found pass-route route-passed index-write prepare-part commit-part cancel-part read-part write-together stalled finish-transaction",
  replication:
    "append append-ack append-refused commit-notice copy ask-copy recover recover-answer ask-log-position log-position replicate ask-archived archived archive-segment scrubbed",
  membership:
    "ask-leader-health leader-health prepare promised hand-over outdated drain leader-node-silent uncovered join join-part called-off removed give-up ask-replica host-replica move-replica replica-moved split-wanted split-at route-changed ask-routes all-routes",
  background:
    "heartbeat heartbeat-ack beat beat-reply follow unfollow covered uncover node-health node-load partition-size",
});

export const highlights: readonly Highlight[] = [
  { mark: "election-started", words: "starts an election" },
  { mark: "leader-serves", words: "starts serving as leader" },
];
