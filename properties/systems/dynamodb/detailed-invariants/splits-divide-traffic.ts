import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

export const splitsDivideTraffic = defineInvariant({
  name: "splits-divide-traffic",
  label: "splits divide traffic",
  aspect: "other",
  violation: "a split did not divide the traffic",
  statement: "A hot partition is split at a point among the keys that were requested.",
  source: "ATC '22, §4.4 (the split point follows the observed key distribution)",
  watches: [storageNode],
  subscriptions: [subscribe(storageNode, { receives: ["forward"], sends: ["split-wanted"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const requested = new Map<string, Set<string>>();
    return ({ actor, event, effects }) => {
      if (event?.kind === "message" && event.message.kind === "forward") {
        const { partition = "", request } = event.message;
        requested.set(partition, (requested.get(partition) ?? new Set<string>()).add(request.key));
      }
      for (const effect of effects) {
        if (effect.kind !== "send" || effect.message.kind !== "split-wanted") continue;
        const { partition, at, cause } = effect.message;
        if (cause !== "consumption") continue;
        count();
        const keys = [...(requested.get(partition) ?? [])];
        // The split point `at` must have requested keys on both sides. A split that isolates a hot
        // item is also valid, and is at that item's key or directly after it.
        if (keys.some((key) => key <= at) && keys.some((key) => key >= at || at.startsWith(key)))
          continue;
        return `${actor.address} requested a split of ${partition} at ${JSON.stringify(at)}, which leaves all traffic on one side`;
      }
      return undefined;
    };
  },
});
