/** What a hosted replica sees to behind whatever it is asked: cheap where there is nothing to do. */

import type { LocalTime } from "../../../kernel/time.ts";
import { mayForget } from "../global-tables/tombstones.ts";
import { countGone } from "../index-propagation/gone-entries.ts";
import { armPurge } from "../index-propagation/purging.ts";
import type { ReplicaEffects } from "../messages.ts";
import { armExpiry } from "../time-to-live/removing.ts";
import { followLog } from "./following-the-log.ts";
import { archiveIfLarge, armArchiving } from "./healing/archiving.ts";
import { endJoining } from "./healing/join.ts";
import { armHealing } from "./healing/log-replica.ts";
import { armScrub } from "./healing/scrub.ts";
import type { ReplicaState } from "./state.ts";

export function keepHouse(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  if (state.role === "leader" && state.followedIn !== state.promised) {
    // What the leader before has not passed on is this one's to pass on.
    state.followedIn = state.promised;
    followLog(state, at, effects);
  }
  if (state.purging === undefined && mayForget(state, at)) state.purging = countGone(state);
  if (state.purging !== undefined) armPurge(state, effects);
  const { upkeep } = state;
  if (upkeep === undefined) return;
  if (state.joining?.ready === true && state.members.includes(state.self)) {
    endJoining(state, effects);
  }
  armHealing(state, effects);
  archiveIfLarge(state, effects);
  // Only those who have something: an idle replica costs nothing.
  if (state.committed === 0 || state.role === "joining") return;
  armArchiving(state, effects);
  if (upkeep.keepsHouse || state.role !== "leader") return;
  upkeep.keepsHouse = true;
  armScrub(state, effects);
  armExpiry(state, effects);
}
