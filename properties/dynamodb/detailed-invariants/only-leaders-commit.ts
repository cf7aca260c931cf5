import { isLeading } from "../../../sim/parts/consensus/state.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { watchEachGroup } from "../groups/per-group-watcher.ts";
import { countingWatcher } from "./counting-watcher.ts";

export const onlyLeadersCommit: Invariant = {
  kind: "invariant",
  name: "only-leaders-commit",
  statement: "A follower never applies a record before a leader has committed it.",
  source: "ATC '22, §3",
  watches: [replica],
  onOccasion: true,
  watch: watchEachGroup(() => {
    const leaders = new Set<string>();
    let highest = 0;
    return countingWatcher((step, count) => {
      const {
        who: { address, state },
        event,
      } = step.by(replica)!;
      // A leader may commit and hand over in the same step.
      const wasLeading = leaders.delete(address) && event !== undefined;
      if (isLeading(state)) leaders.add(address);
      highest = Math.max(highest, state.setup.born ?? 0);
      if (state.committed <= highest) return undefined;
      count();
      if (!wasLeading && !isLeading(state)) {
        return `${address} applied position ${state.committed}, but leaders have committed only up to ${highest}`;
      }
      highest = state.committed;
      return undefined;
    });
  }),
};
