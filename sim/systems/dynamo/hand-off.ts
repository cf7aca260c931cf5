/**
 * Hinted handoff: delivers the replicas stored for unavailable nodes once those nodes respond again
 * (SOSP '07, §4.6).
 */

import type { Address } from "../../kernel/role.ts";
import type { DynamoEffects, HandOff, HandOffAck } from "./messages.ts";
import { hasDynamoBug, type NodeState } from "./state.ts";
import { removeHint, storeVersions } from "./storage.ts";

export function handOff(state: NodeState, effects: DynamoEffects): void {
  for (const [to, hintsByKey] of state.hints) {
    if (state.failed.has(to)) continue;
    for (const [key, versions] of hintsByKey) {
      const bytes = versions.reduce((sum, version) => sum + version.bytes, 0);
      effects.send(to, { kind: "hand-off", key, versions }, bytes);
      if (hasDynamoBug(state, "hint-forgotten-when-sent")) removeHint(state, to, key, versions);
    }
  }
}

export function onHandOff(
  state: NodeState,
  from: Address,
  { key, versions }: HandOff,
  effects: DynamoEffects,
): void {
  effects.mark("hand-off");
  const message = { kind: "handed-off", key, versions } as const;
  storeVersions(state, key, versions, effects, undefined, { to: from, message });
}

export function onHandedOff(to: Address, { key, versions }: HandOffAck, effects: DynamoEffects) {
  effects.persist({ kind: "delivered", to, key, versions }, key.length);
}
