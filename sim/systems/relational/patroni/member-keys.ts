/**
 * Each Patroni renews a member key in the lock service, which expires like the leader lock. The
 * primary chooses its synchronous standbys among the members, and a candidate consults the members
 * that it remembers (`old_cluster` and `is_healthiest_node` in `ha.py`).
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import type { LockState, MemberUpdate, ServerEffects } from "../messages.ts";
import { hasDedicatedLock, listLockMembers, type MemberKey, type ServerState } from "../state.ts";
import { hasSyncKey } from "./sync-key.ts";

/** Renews a standby's member key. A primary's key is renewed with its lock. */
export function touchMember(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
  age = 0,
): void {
  const { setup, self, hasAllData, isStopping, isRecovering } = state;
  if (!hasSyncKey(setup.config) && !hasDedicatedLock(setup)) return;
  const update = {
    kind: "member",
    isAvailable: hasAllData && !isStopping && !isRecovering,
    ...(age > 0 && { age }),
  } as const;
  for (const { address } of listLockMembers(setup)) {
    if (address === self) onMemberUpdate(state, self, update, at);
    else effects.send(address, update);
  }
}

export function onMemberUpdate(
  { memberKeys, setup }: ServerState,
  from: Address,
  { isAvailable, age = 0 }: Omit<MemberUpdate, "kind">,
  at: LocalTime,
): void {
  memberKeys?.set(from, {
    until: after((at - age) as LocalTime, setup.config.leaderLockTtl),
    isAvailable,
  });
}

export const listMembers = (
  { memberKeys }: ServerState,
  at: LocalTime,
  test: (key: MemberKey) => boolean,
): readonly Address[] =>
  [...(memberKeys ?? [])].flatMap(([address, key]) => (at < key.until && test(key) ? address : []));

/** Returns the fields that a member of the lock service adds to its response to a read. */
export function reportMembers(
  state: ServerState,
  at: LocalTime,
): Pick<LockState, "members" | "mayOmitMembers"> {
  if (!hasDedicatedLock(state.setup)) return {};
  return {
    members: listMembers(state, at, ({ isAssumed }) => !isAssumed),
    mayOmitMembers: listMembers(state, at, ({ isAssumed }) => isAssumed === true).length > 0,
  };
}

/** Patroni forgets a member only when it sees a cluster that has a leader and lacks that member. */
export function rememberMembers(state: ServerState, responses: readonly LockState[]): void {
  if (state.knownMembers === undefined) return;
  const hasLeader = responses.every(({ remaining }) => remaining > 0);
  if (hasLeader && responses.some(({ mayOmitMembers }) => !mayOmitMembers))
    state.knownMembers.clear();
  for (const member of responses.flatMap(({ members = [] }) => members))
    state.knownMembers.add(member);
}

export const knowsMember = ({ knownMembers }: ServerState, server: Address): boolean =>
  knownMembers?.has(server) ?? true;
