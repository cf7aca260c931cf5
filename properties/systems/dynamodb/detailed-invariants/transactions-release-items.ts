import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { lookUp } from "../../../../sim/parts/collections/ordered-map.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withTransactions } from "../groups/replica-filters.ts";

export const transactionsReleaseItems = defineInvariant({
  name: "transactions-release-items",
  label: "transactions release their items",
  aspect: "other",
  violation: "a finished transaction kept an item locked",
  statement: "A leader that accepts a commit or a cancel releases the item from that transaction.",
  source: "ATC '23, §3.3, Listing 4",
  watches: [replica],
  subscriptions: [subscribe(replica, { receives: ["forward"] })],
  appliesTo: withTransactions,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      if (event?.kind !== "message" || event.message.kind !== "forward") return undefined;
      const { request } = event.message;
      if (request.kind !== "commit-part" && request.kind !== "cancel-part") return undefined;
      if (
        effects.some(
          (effect) =>
            effect.kind === "send" && ["not-leader", "out-of-range"].includes(effect.message.kind),
        )
      )
        return undefined;
      count();
      const id = request.kind === "cancel-part" ? request.id : request.part.id;
      const item = state.uncommittedItems?.get(request.key) ?? lookUp(state.items, request.key);
      if (listPreparedParts(item?.extras).every((part) => part.id !== id)) return undefined;
      return `${address} keeps ${JSON.stringify(request.key)} prepared for ${id} after its "${request.kind}"`;
    };
  },
});
