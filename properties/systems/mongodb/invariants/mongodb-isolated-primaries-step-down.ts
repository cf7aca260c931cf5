import type { Address } from "../../../../sim/kernel/role.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Tracks when each member last heard from each other member. Both direct and forwarded messages
 * count, and so does a secondary's report that a member is alive, as on a real server.
 */
export const mongodbIsolatedPrimariesStepDown = defineInvariant({
  name: "mongodb-isolated-primaries-step-down",
  label: "isolated primaries step down",
  aspect: "other",
  violation: "an isolated primary did not step down",
  statement:
    "A primary that hears from no majority of the replica set, directly or through a secondary, steps down within twice the election timeout.",
  source: "MongoDB's manual, replica set primary",
  watches: [member],
  // Omit this invariant from runs with nothing to check: faults can keep a short run from electing
  // a primary.
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const lastContact = new Map<Address, Map<Address, number>>();
    /**
     * When each primary was first seen without a majority. A paused primary needs time to notice.
     */
    const overdue = new Map<Address, number>();
    return ({ event, actor }) => {
      const { address, state } = actor;
      const { now } = world;
      const { members, config } = state.setup;
      let contacts = lastContact.get(address);
      if (contacts === undefined) lastContact.set(address, (contacts = new Map()));
      if (event?.kind === "message") {
        const { from, message } = event;
        contacts.set(message.kind === "position" ? message.member : from, now);
        if (message.kind === "position")
          for (const each of message.live ?? []) contacts.set(each, now);
      }
      if (state.primaryState === undefined) return void overdue.delete(address);
      count();
      // With the half timeout to notice, this adds up to the two timeouts of the statement.
      const contactCutoff = now - 1.5 * config.electionTimeout;
      let reachable = 0;
      for (const each of members) {
        if (each.address === address || (contacts.get(each.address) ?? 0) >= contactCutoff)
          reachable += 1;
      }
      if (2 * reachable > members.length || contactCutoff < 0) return void overdue.delete(address);
      const from = overdue.get(address) ?? now;
      overdue.set(address, from);
      if (now - from < config.electionTimeout / 2) return undefined;
      return `${address} is still the primary although it can reach only ${reachable} of ${counted(members.length, "member")}`;
    };
  },
});
