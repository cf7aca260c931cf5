/** Released MongoDB functions from before the model had connections and streaming monitors. */

import type { Address, Effects } from "../../sim/kernel/role.ts";
import { monitorInterval } from "../../sim/systems/mongodb/driver/driver-settings.ts";
import {
  markUnknown,
  type TopologyView,
} from "../../sim/systems/mongodb/driver/server-selection.ts";
import type { MongoEffects, MongoMessage } from "../../sim/systems/mongodb/messages.ts";
import { hasEntry } from "../../sim/systems/mongodb/oplog.ts";
import { getOpTimeLsn, type OpTime } from "../../sim/systems/mongodb/optime.ts";
import { type DocumentMatch, listMatchingDocuments } from "../../sim/systems/mongodb/queries.ts";
import type { MemberState } from "../../sim/systems/mongodb/state.ts";
import { sendBatch } from "../../sim/systems/mongodb/sync-source.ts";

export function sendHellos(
  members: readonly Address[],
  effects: Effects<MongoMessage, never>,
): void {
  for (const member of members) effects.send(member, { kind: "hello" });
}

/** Drops the members that have missed a check that another member responded to. */
export function dropSilentServers(state: TopologyView): void {
  const newest = Math.max(...[...state.servers.values()].map(({ receivedAt }) => receivedAt));
  for (const [member, { receivedAt }] of state.servers)
    if (newest - receivedAt >= monitorInterval) markUnknown(state, member);
}

/** Sends the entries after `has` that the tailer has not been sent. */
export function recordTailerPosition(
  state: MemberState,
  from: Address,
  has: OpTime,
  effects: MongoEffects,
): void {
  const tailer = state.tailers.get(from);
  if (tailer === undefined || !hasEntry(state, has)) return;
  tailer.next = Math.max(tailer.next, getOpTimeLsn(has) + 1);
  if (tailer.next <= state.log.last) sendBatch(state, from, tailer, effects);
}

/** Returns all matches, in the order in which the documents were inserted. */
export const findMatchingDocuments = (
  ...[documents, ...query]: Parameters<typeof listMatchingDocuments>
): readonly DocumentMatch[] =>
  [...documents].flatMap((entry) => [...listMatchingDocuments(new Map([entry]), ...query)]);
