import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { watchEachGroup } from "../groups/per-group-watcher.ts";
import { isServingLeader } from "./lease-exclusion.ts";

/**
 * Only commits made while serving count. A deposed leader may start serving within its own lease
 * while its successor, which is waiting for that lease to expire, has already committed its first
 * record. Also, a leader whose lease has expired may not know yet that it was replaced.
 */
export const leaderHasAllCommitted: Invariant = {
  kind: "invariant",
  name: "leader-has-all-committed",
  statement: "A new leader has committed everything that earlier leaders committed while serving.",
  source: "claim F1; ATC '22, §3; Raft's leader completeness (Ongaro 2014, §3.6.3)",
  watches: [replica],

  watch: watchEachGroup(() => {
    const leading = new Map<string, boolean>();
    let highest = 0;
    let checked = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const move = step.by(replica);
        if (move === undefined) return undefined;
        const { address, state } = move.who;
        const isServing = isServingLeader(move.who);
        const began = isServing && leading.get(address) !== true;
        leading.set(address, isServing);
        if (began) {
          checked += 1;
          if (state.committed < highest) {
            return `${address} started serving at commit position ${state.committed}, but an earlier leader had committed position ${highest}`;
          }
        }
        if (isServing && state.committed > highest) highest = state.committed;
        return undefined;
      },
    };
  }),
};
