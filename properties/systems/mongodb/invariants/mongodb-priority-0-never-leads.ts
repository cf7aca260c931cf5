import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

export const mongodbPriority0NeverLeads = defineInvariant({
  name: "mongodb-priority-0-never-leads",
  label: "priority 0 members are never elected",
  aspect: "other",
  violation: "an ineligible member became the primary",
  statement: "Arbiters and members with priority 0 never become the primary.",
  source: "MongoDB's manual, priority 0 replica set members",
  watches: [member],
  subscriptions: [subscribe(member, { changes: ["primaryState"], during: { role: ["primary"] } })],
  // Omit this invariant from runs with nothing to check: faults can keep a short run from electing
  // a primary.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor }) => {
      const { address, state } = actor;
      if (state.primaryState === undefined) return undefined;
      count();
      const { isArbiter, priority } = state.setup.members.find((each) => each.address === address)!;
      if (!isArbiter && priority > 0) return undefined;
      return `${address} became the primary although it is not electable (priority ${priority})`;
    };
  },
});
