import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { servesUntil } from "../leader-lease-end.ts";
import { countingWatcher } from "./counting-watcher.ts";

export const quorumReadsRespectLeases: Invariant = {
  kind: "invariant",
  name: "quorum-reads-respect-leases",
  statement:
    "A strong read in one Region never returns a write that a serving leader in another would not return yet.",
  source: "developer guide, global tables (multi-Region strong consistency)",
  watches: [replica],
  concerns: (first) => first.by(replica)?.who.state.setup.derived?.table.strong !== undefined,
  onOccasion: true,
  watch(world) {
    const reads = new Set<number>();
    return countingWatcher((step, count) => {
      const {
        who: { address, state },
        effects,
      } = step.by(replica)!;
      for (const request of state.readsHere?.keys() ?? []) reads.add(request);
      for (const effect of effects) {
        if (
          effect.kind !== "send" ||
          effect.message.kind !== "done" ||
          !reads.has(effect.message.request)
        )
          continue;
        count();
        const { request, version = 0 } = effect.message;
        const stale = state.peers
          .flatMap((peer) => world.at(peer, replica) ?? [])
          .find(
            (view) =>
              view.state.committed < version &&
              view.clock < (servesUntil(view, world) ?? view.clock),
          );
        if (stale !== undefined)
          return `${address} returned position ${version} for read r${request}, while ${stale.address} still serves position ${stale.state.committed}`;
      }
      return undefined;
    });
  },
};
