import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { servesUntil } from "../leader-lease-end.ts";
import { formatRequestLabel } from "../request-label.ts";

export const quorumReadsRespectLeases = defineInvariant({
  name: "quorum-reads-respect-leases",
  label: "strong reads agree across Regions",
  aspect: "consistency",
  violation: "strong reads disagreed across Regions",
  statement:
    "A strong read in one Region never returns a write that a serving leader in another would not return yet.",
  source: "developer guide, global tables (multi-Region strong consistency)",
  watches: [replica],
  appliesTo: (firstStep) =>
    firstStep.by(replica)?.actor.state.setup.derived?.table.strong !== undefined,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const quorumReads = new Set<number>();
    return ({ actor, effects }) => {
      const { address, state } = actor;
      for (const request of state.readsHere?.keys() ?? []) quorumReads.add(request);
      for (const effect of effects) {
        if (
          effect.kind !== "send" ||
          effect.message.kind !== "done" ||
          !quorumReads.has(effect.message.request)
        )
          continue;
        count();
        const { request, version = 0 } = effect.message;
        const staleLeader = state.peers
          .flatMap((peer) => world.at(peer, replica) ?? [])
          .find(
            (view) =>
              view.state.committed < version &&
              view.clock < (servesUntil(view, world) ?? view.clock),
          );
        if (staleLeader !== undefined)
          return `${address} returned position ${version} for read ${formatRequestLabel(request)}, while ${staleLeader.address} still serves position ${staleLeader.state.committed}`;
      }
      return undefined;
    };
  },
});
