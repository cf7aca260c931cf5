/**
 * Before a storage node is updated, its replicas transfer leadership to other members (ATC '22,
 * §6.4).
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { beginHandOver } from "../../../parts/consensus/hand-over.ts";
import type { ReplicaEffects } from "../messages.ts";
import { createGroupContext } from "./group.ts";
import type { ReplicaState } from "./state.ts";

export function onDrain(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  state.draining = true;
  if (state.role !== "leader" || !state.setup.config.handOver) return;
  beginHandOver(createGroupContext(state, at, effects));
}
