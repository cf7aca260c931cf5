import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withIndexes } from "../groups/replica-filters.ts";
import { shareEntries } from "../indexes/shared-entries.ts";
import { commitSteps } from "../recorders/committed-records.ts";

/**
 * Compares each entry that a GSI commits with the table write that it came from. Lag and ordering
 * are not checked here.
 */
export const gsiEntriesMatchWrites = defineInvariant({
  name: "gsi-entries-match-writes",
  label: "GSI entries match committed writes",
  aspect: "consistency",
  violation: "a GSI entry matches no write",
  statement: "Every GSI entry matches a committed write to the table.",
  source: "developer guide, GSI (propagated from the table; sparse indexes)",
  watches: [replica],
  subscriptions: [commitSteps],
  appliesTo: withIndexes,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = shareEntries(world);
    return ({ actor }) => {
      for (const entry of tracker.after(actor.state, world.now)) {
        count();
        const { index, place, source, value } = entry;
        const expected = tracker.getExpected(entry);
        const description = `${index} has ${value ?? "no entry"} at ${place} for table log position ${source}`;
        if (expected === undefined)
          return `${description}, but no committed write at that position produces that entry`;
        const { projected: expectedValue } = expected;
        if (expectedValue !== value)
          return `${description}, expected ${expectedValue ?? "no entry"}`;
      }
      return undefined;
    };
  },
});
