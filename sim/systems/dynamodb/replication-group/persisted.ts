/** The disk has done what was asked: whoever waits for that can be told now. */

import type { LocalTime } from "../../../kernel/time.ts";
import { onGroupPersisted } from "../../../parts/consensus/member.ts";
import { finishRecovery } from "../../../parts/consensus/recovery.ts";
import type { DiskRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { inGroup } from "./group.ts";
import { beReady } from "./healing/join.ts";
import type { ReplicaState } from "./state.ts";

export function onPersisted(
  state: ReplicaState,
  record: DiskRecord,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (record.kind === "formatted") return;
  if (record.kind !== "checkpoint") return onGroupPersisted(inGroup(state, at, effects), record);
  const { promised, upTo, records } = record;
  if (promised > state.promiseDurable) state.promiseDurable = promised;
  if (upTo > state.durable) state.durable = upTo;
  if (state.role === "recovering") finishRecovery(state, effects);
  if (state.role === "joining") beReady(state, at, effects);
  onGroupPersisted(inGroup(state, at, effects), { kind: "records", records, committed: upTo });
}
