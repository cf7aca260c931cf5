import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Checks that a leader keeps a table write pending while any of its GSI entries is in flight. Other
 * checks rarely detect a write that is marked as propagated too early, because the GSI loses the
 * entry only if the leader also fails before the GSI responds.
 */
export const indexWritesStayPending = defineInvariant({
  name: "index-writes-stay-pending",
  label: "GSI writes stay pending until confirmed",
  aspect: "other",
  violation: "an unconfirmed GSI write was dropped",
  statement: "A leader counts a write as pending until the GSI has confirmed all of its entries.",
  source: "developer guide, GSIs (a change of the index key takes two writes)",
  watches: [replica],
  appliesTo: (firstStep) =>
    firstStep.by(replica)!.actor.state.setup.derived?.table.indexes !== undefined,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor }) => {
      const { address, state } = actor;
      if (state.propagating === undefined) return undefined;
      const { slotByRequest, pendingWrites: inFlight, feeds: indexQueues } = state.propagating;
      for (const slot of slotByRequest.values()) {
        const entry = inFlight.taken.get(slot);
        if (entry === undefined || entry.scanned) continue;
        count();
        const { open: pendingPositions, name } = indexQueues[entry.feed]!;
        if (!pendingPositions.has(entry.source))
          return `${address} marked position ${entry.source} as propagated while ${name} had not confirmed one of its entries`;
      }
      return undefined;
    };
  },
});
