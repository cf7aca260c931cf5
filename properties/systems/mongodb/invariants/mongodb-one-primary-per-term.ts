import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getReplicaSetName } from "../entry-times.ts";

export const mongodbOnePrimaryPerTerm = defineInvariant({
  name: "mongodb-one-primary-per-term",
  label: "one primary per term",
  aspect: "consistency",
  violation: "two primaries in one term",
  statement: "In each term at most one member becomes the primary.",
  source: "MongoDB's manual, replica set elections; Ongaro and Ousterhout 2014 (election safety)",
  watches: [member],
  subscriptions: [
    subscribe(member, { changes: ["primaryState", "term"], during: { role: ["primary"] } }),
  ],
  // Omit this invariant from runs with nothing to check: faults can keep a short run from electing
  // a primary.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const elected = new Map<string, Address>();
    return ({ actor }) => {
      const { address, state } = actor;
      if (state.primaryState === undefined) return undefined;
      count();
      const name = `${getReplicaSetName(state)} ${state.term}`;
      const earlierPrimary = elected.get(name);
      if (earlierPrimary === undefined) elected.set(name, address);
      if (earlierPrimary === undefined || earlierPrimary === address) return undefined;
      return `${address} and ${earlierPrimary} are both primary of term ${state.term}`;
    };
  },
});
