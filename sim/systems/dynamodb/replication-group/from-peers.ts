/** Which code answers which message of another member, of a storage node or of the control plane. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { onGroupMessage } from "../../../parts/consensus/member.ts";
import { onAskLogPosition, onLogPosition } from "../global-tables/reading-here.ts";
import type { ReplicaEffects, ReplicaMessage } from "../messages.ts";
import { onTableIs } from "../table-life/at-replicas.ts";
import { onLeaderNodeSilent, onUncovered } from "./delegation.ts";
import { inGroup } from "./group.ts";
import { onDrain } from "./hand-over.ts";
import { onArchived } from "./healing/archiving.ts";
import { onCopy } from "./healing/copying.ts";
import { onCalledOff, onJoinPart } from "./healing/join.ts";
import { onJoin } from "./healing/log-replica.ts";
import { onMoveReplica } from "./healing/moving.ts";
import { onRemoved } from "./healing/non-members.ts";
import { onScrubbed } from "./healing/scrub.ts";
import { onSplitAt } from "./split.ts";
import type { ReplicaState } from "./state.ts";

export function onPeer(
  state: ReplicaState,
  from: Address,
  message: ReplicaMessage,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  switch (message.kind) {
    case "ask-log-position":
      return onAskLogPosition(state, from, message, effects);
    case "log-position":
      return onLogPosition(state, from, message);
    case "table-is":
      return onTableIs(state, message, at, effects);
    case "drain":
      return onDrain(state, at, effects);
    case "copy":
      return onCopy(state, from, message, at, effects);
    case "split-at":
      return onSplitAt(state, message, at, effects);
    case "uncovered":
      return onUncovered(state, message, at, effects);
    case "leader-node-silent":
      return onLeaderNodeSilent(state, message, effects);
    case "move-replica":
      return onMoveReplica(state, message, at, effects);
    case "join":
      return onJoin(state, from, message, at, effects);
    case "join-part":
      return onJoinPart(state, from, message, at, effects);
    case "called-off":
      return onCalledOff(state, effects);
    case "removed":
      return onRemoved(state, message, effects);
    case "scrubbed":
      return onScrubbed(state, from, message, at, effects);
    case "archived":
      return onArchived(state, message, effects);
    default:
      return onGroupMessage(inGroup(state, at, effects), from, message);
  }
}
