import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { countingWatcher } from "./counting-watcher.ts";

/**
 * Checks that every index entry in flight still has its table write marked as pending. Other checks
 * rarely see this bug, because a write that is marked as propagated too early is lost only if its
 * leader also fails before the GSI responds.
 */
export const indexWritesStayPending: Invariant = {
  kind: "invariant",
  name: "index-writes-stay-pending",
  statement: "A leader counts a write as pending until the GSI has confirmed all of its entries.",
  source: "developer guide, GSIs (a change of the index key takes two writes)",
  watches: [replica],
  concerns: (firstStep) =>
    firstStep.by(replica)!.who.state.setup.derived?.table.indexes !== undefined,
  onOccasion: true,
  watch: () =>
    countingWatcher((step, count) => {
      const { address, state } = step.by(replica)!.who;
      if (state.propagating === undefined) return undefined;
      // `sendings` holds the index writes in flight, and `asked` maps each request to its slot
      // there. `feeds` has one queue per index, whose `open` field holds the pending log positions.
      // An entry's `source` is the position of its table write.
      const { asked, sendings, feeds } = state.propagating;
      for (const slot of asked.values()) {
        const entry = sendings.taken.get(slot);
        if (entry === undefined || entry.scanned) continue;
        count();
        const { open, name } = feeds[entry.feed]!;
        if (!open.has(entry.source))
          return `${address} marked position ${entry.source} as propagated while ${name} had not confirmed one of its entries`;
      }
      return undefined;
    }),
};
