/** Which code acts when which timer of a replica has run out. */

import type { Event } from "../../../kernel/role.ts";
import { onGroupTimer } from "../../../parts/consensus/member.ts";
import { onReadsHereTimer } from "../global-tables/reading-here.ts";
import { onPurgeTimer } from "../index-propagation/purging.ts";
import { onSendingTimer, sendingOf } from "../index-propagation/sending-entries.ts";
import type { DiskRecord } from "../messages/records.ts";
import type { DynamoMessage, ReplicaEffects } from "../messages.ts";
import { onStreamTimer } from "../streams/follow-stream.ts";
import { onExpiryTimer } from "../time-to-live/removing.ts";
import { followLog } from "./following-the-log.ts";
import { inGroup } from "./group.ts";
import { onArchiveTimer } from "./healing/archiving.ts";
import { onJoinTimer } from "./healing/join.ts";
import { onHealTimer } from "./healing/log-replica.ts";
import { onScrubTimer } from "./healing/scrub.ts";
import { onFollowedTimer } from "./note-followed.ts";
import { onStandFirst } from "./restart.ts";
import type { ReplicaState } from "./state.ts";

export function onTimer(
  state: ReplicaState,
  { timer, at }: Extract<Event<DynamoMessage, DiskRecord>, { kind: "timer" }>,
  effects: ReplicaEffects,
): void {
  switch (timer) {
    case "join":
      return onJoinTimer(state, at, effects);
    case "heal":
      return onHealTimer(state, at, effects);
    case "stream":
      return onStreamTimer(state, at, effects);
    case "followed":
      return onFollowedTimer(state, at, effects);
    case "archive":
      return onArchiveTimer(state, effects);
    case "scrub":
      return onScrubTimer(state, at, effects);
    case "expiry":
      return onExpiryTimer(state, at, effects);
    case "stand-first":
      return onStandFirst(state, at, effects);
    case "reads-here":
      return onReadsHereTimer(state, at, effects);
    case "purge":
      return onPurgeTimer(state, at, effects);
    case "index-creation":
    case "index-deletion":
      return followLog(state, at, effects);
    default: {
      const sending = sendingOf(timer);
      if (sending !== undefined) return onSendingTimer(state, sending, effects);
      if (onGroupTimer(inGroup(state, at, effects), timer)) return;
      throw new RangeError(`a replica has no timer called ${timer}`);
    }
  }
}
