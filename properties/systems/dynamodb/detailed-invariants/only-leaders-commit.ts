import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { isLeading } from "../../../../sim/parts/consensus/state.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";

export const onlyLeadersCommit = defineInvariant({
  name: "only-leaders-commit",
  label: "only leaders commit",
  aspect: "other",
  violation: "a follower applied an uncommitted record",
  statement: "A follower never applies a record before a leader has committed it.",
  source: "ATC '22, §3",
  watches: [replica],
  subscriptions: [subscribe(replica, { changes: ["committed", "role"] })],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    const leaders = new Set<string>();
    let highestCommitted = 0;
    return ({ actor, event }) => {
      const { address, state } = actor;
      // Remember whether the replica led before this step, because a leader may commit and hand
      // over leadership in the same step.
      const wasLeading = leaders.delete(address) && event !== undefined;
      if (isLeading(state)) leaders.add(address);
      // A partition created by a split starts with its log committed up to `born`, the position of
      // the split.
      highestCommitted = Math.max(highestCommitted, state.setup.born ?? 0);
      if (state.committed <= highestCommitted) return undefined;
      count();
      if (!wasLeading && !isLeading(state)) {
        return `${address} applied position ${state.committed}, but leaders have committed only up to ${highestCommitted}`;
      }
      highestCommitted = state.committed;
      return undefined;
    };
  },
});
