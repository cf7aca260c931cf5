/** How reports draw the relational database: each server's status and timeline. */

import type { Address, AnyMessage, AnyRole } from "../../../sim/kernel/role.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import { getTimelineAt } from "../../../sim/systems/relational/log.ts";
import type { Vote } from "../../../sim/systems/relational/messages.ts";
import { maxReactionTime } from "../../../sim/systems/relational/patroni/leader-lock.ts";
import { findPromotionObstacle } from "../../../sim/systems/relational/patroni/promotion-obstacle.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import {
  hasDedicatedLock,
  listLockMembers,
  type ServerSetup,
  type ServerState,
} from "../../../sim/systems/relational/state.ts";
import type { LogView } from "../../contracts/animation-checks.ts";
import type {
  ElectionRules,
  FailoverStatus,
  ReplicaQuorum,
} from "../../contracts/failover-status.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus } from "../../contracts/system-checks.ts";
import { messageGroups } from "../../results/message-groups.ts";

export function status(role: AnyRole, state: unknown, clock?: LocalTime): RoleStatus | undefined {
  if (role !== server) return undefined;
  const { timeline, setup, self, primaryState } = state as ServerState;
  // A member of a dedicated lock service is not a database server, so it is never a follower.
  if (setup.servers.some(({ address, isLockServer }) => isLockServer && address === self))
    return undefined;
  const [synchronous] = primaryState?.selection?.current?.standbys ?? [];
  return {
    ...(synchronous && { preferredFollower: synchronous }),
    epoch: { name: "timeline", number: timeline, text: String(timeline) },
    ...describeServer(state as ServerState),
    ...(clock !== undefined && {
      rules: getRules(setup),
      ...findObstacle(state as ServerState, clock),
    }),
  };
}

status.watches = [server];

const knownRules = new WeakMap<ServerSetup, ElectionRules>();

function getRules(setup: ServerSetup): ElectionRules {
  if (!knownRules.has(setup))
    knownRules.set(setup, {
      voters: listLockMembers(setup).map(({ address }) => address),
      hasLockService: hasDedicatedLock(setup),
      detectionTime: setup.config.leaderLockTtl + maxReactionTime,
    });
  return knownRules.get(setup)!;
}

function findObstacle(state: ServerState, clock: LocalTime): FailoverStatus | undefined {
  const { primaryState, disk, syncKey, yieldsTo } = state;
  if (primaryState === undefined) {
    const obstacle = findPromotionObstacle(state, clock);
    if (obstacle === "not-synchronous") return { obstacle, concerns: syncKey!.standbys };
    if (obstacle === "yielding") return { obstacle, concerns: [yieldsTo!] };
    const competes = obstacle === "election" || obstacle === "lock-expiry";
    return { obstacle, quorum: competes ? findComparedServers(state) : undefined };
  }
  if (state.isRecovering) return { afterElection: "crash recovery" };
  if (state.isStopping) return { obstacle: "handover" };
  const { isOpen, begins, committing, selection, lockedUntil } = primaryState;
  const oldest = isOpen ? committing[0]?.lsn : begins;
  if (oldest === undefined) return undefined;
  if (oldest > disk.flushed) return isOpen ? { obstacle: "disk" } : undefined;
  // A new primary first confirms its lock and its /sync key.
  if (!isOpen && (clock >= lockedUntil || (selection && !selection.current))) return undefined;
  return { obstacle: "synchronous-standby", concerns: selection?.current?.standbys };
}

/** A candidate must compare its log with enough servers to be sure that it has every commit. */
function findComparedServers({ syncKey, self, setup }: ServerState): ReplicaQuorum | undefined {
  if (syncKey !== undefined) {
    const { leader, standbys: members, count } = syncKey;
    return leader === self ? undefined : { members, size: members.length - count + 1 };
  }
  const { synchronousMode, synchronousStandbys } = setup.config;
  if (!synchronousMode || synchronousStandbys === 0) return undefined;
  const members = setup.servers.filter((each) => !each.isWitness).map(({ address }) => address);
  return { members, size: members.length - synchronousStandbys };
}

function describeServer({
  primaryState,
  candidacy,
  hasAllData,
  isWitness,
  isRecovering,
}: ServerState): Omit<RoleStatus, "epoch"> {
  if (primaryState?.isOpen === true) {
    return { text: "primary", state: "serving", meaning: "primary (one color per timeline)" };
  }
  if (isRecovering) return { text: "crash recovery", state: "recovering" };
  if (primaryState !== undefined || candidacy !== undefined) {
    return {
      text: "being promoted",
      state: "electing",
      pattern: "striped",
      meaning: "standby that is being promoted",
      does: "is being promoted to primary and cannot accept writes yet",
      ...(primaryState !== undefined && { afterElection: "promotion" }),
    };
  }
  if (!hasAllData) return { text: "copying", state: "recovering" };
  return { text: isWitness ? "witness" : "standby", state: "standby" };
}

/** The value that a read from this server alone would return. */
export function copyAt(world: World, at: Address, item: ItemKey): string | undefined {
  const state = world.at(at, server)?.state;
  if (state === undefined || state.isWitness) return undefined;
  return String(state.database.rows.get(itemName(item))?.value ?? "nothing");
}

/** A primary's commit point precedes its oldest waiting commit. A standby's is what it has replayed. */
export function readLog(role: AnyRole, state: unknown): LogView | undefined {
  if (role !== server || (state as ServerState).isWitness) return undefined;
  const { wal, disk, applied, timeline, primaryState: primary } = state as ServerState;
  const { last } = wal.log;
  const waiting = primary?.isOpen ? (primary.committing[0]?.lsn ?? last + 1) : primary?.begins;
  return {
    last,
    durable: disk.flushed,
    committed: waiting === undefined ? applied : waiting - 1,
    vote: `timeline ${timeline}`,
    getEpoch: (at) => getTimelineAt(wal, at),
  };
}

export const explainMessage = (message: AnyMessage, to: string): string | undefined =>
  ({
    stream: `streams its log to ${to}`,
    received: `reports to ${to} how much of the log it has`,
    "request-vote": `asks ${to} to support its promotion`,
    vote: `${(message as Vote).isGranted ? "supports" : "opposes"} the promotion of ${to}`,
  })[message.kind];

export const messageGroup = messageGroups({
  request: "ask cancel",
  replication: "stream received misfit",
  membership: "request-vote vote",
  background: "check checked renew renewed member read-lock lock-state",
});

export const highlights: readonly Highlight[] = [
  { mark: "rewound", words: "discards commits that the new primary does not have" },
  { mark: "stepped-down", words: "steps down as primary" },
  { mark: "stands-for-primary", words: "requests promotion to primary" },
  { mark: "primary-serves", words: "starts serving as primary" },
  { mark: "crash-recovery", words: "restarts and runs crash recovery" },
  { mark: "synchronous-standbys-changed", words: "changes its synchronous standbys" },
  { mark: "no-synchronous-standby", words: "has no synchronous standby left" },
  { mark: "semi-sync-off", words: "falls back to asynchronous replication" },
  { mark: "semi-sync-on", words: "resumes semisynchronous replication" },
  { mark: "lags-too-far-behind", words: "lags too far behind to be promoted" },
];
