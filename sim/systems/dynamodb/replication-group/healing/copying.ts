/** Full copies: for a follower whose lack reaches below the leader's log, and for one that lost its disk. */

import type { Address } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { adoptCopy, wantsCopy } from "../../../../parts/consensus/recovery.ts";
import { entriesOf, fromEntries } from "../../../../parts/ordered-map.ts";
import { type Lsn, recordsBetween } from "../../../../parts/replicated-log.ts";
import type { Copy } from "../../messages/group.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { writeCheckpoint } from "../apply.ts";
import { followedByAll } from "../followed.ts";
import { adoptGroup, groupOf } from "../membership.ts";
import { hostMissed } from "../split-off.ts";
import type { ReplicaState } from "../state.ts";

export function sendCopy(
  state: ReplicaState,
  to: Address,
  effects: ReplicaEffects,
  rebuild = false,
): void {
  const { promised: ballot, committed: upTo } = state;
  const items = state.logMembers.includes(to) ? [] : entriesOf(state.items);
  // What is still to be passed on to those who follow the log comes along.
  const from = Math.min(upTo, followedByAll(state) ?? upTo) + 1;
  // So does the last committed record, which a future leader needs to tell what may follow it.
  const first = Math.max(Math.min(from, upTo), state.log.first);
  const records = recordsBetween(state.log, first, state.log.last);
  let bytes = 0;
  for (const [key, item] of items) bytes += key.length + item.bytes;
  for (const record of records) if (record.lsn >= from) bytes += record.bytes;
  effects.mark("copy-sent");
  const group = groupOf(state);
  const copy = { kind: "copy", ballot, items, upTo, records, group } as const;
  effects.send(to, rebuild ? { ...copy, rebuild } : copy, bytes);
  const progress = state.progress.get(to);
  if (progress !== undefined) progress.next = (state.log.last + 1) as Lsn;
}

/** Takes the copy in place of everything here, writes it down, and takes part from then on. */
export function onCopy(
  state: ReplicaState,
  from: Address,
  copy: Copy,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (!wantsCopy(state, copy)) return;
  effects.mark("copy-received");
  state.items = fromEntries(copy.items);
  state.locals = undefined;
  hostMissed(state, copy.group, effects);
  adoptGroup(state, copy.group);
  adoptCopy(state, from, copy, copy.group.membership, at);
  // Until the checkpoint is there the disk stays empty: a crash in between must not look like new.
  writeCheckpoint(state, effects);
}
