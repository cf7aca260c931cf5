import type { Address } from "../../../../sim/kernel/role.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

export const relationalOnePrimaryPerTimeline = defineInvariant({
  name: "relational-one-primary-per-timeline",
  label: "one primary per timeline",
  aspect: "consistency",
  violation: "two primaries on one timeline",
  statement: "Each timeline has at most one primary.",
  source: "PostgreSQL manual, timelines",
  watches: [server],
  // Some runs have nothing to check, because faults can keep a short run from promoting a primary.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const primaryByTimeline = new Map<number, Address>();
    return ({ actor }) => {
      const { address, state } = actor;
      // Only a primary has `primaryState` state.
      if (state.primaryState === undefined) return undefined;
      count();
      const previousPrimary = primaryByTimeline.get(state.timeline);
      if (previousPrimary === address) return undefined;
      primaryByTimeline.set(state.timeline, address);
      if (previousPrimary === undefined) return undefined;
      return `${address} and ${previousPrimary} are both primary of timeline ${state.timeline}`;
    };
  },
});
