import type { Address } from "../../../sim/kernel/role.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { Invariant } from "../../property.ts";

/** Watches who is heard: every message of another member counts, be it passed on or its own. */
export const mongodbPrimaryReachesAMajority: Invariant = {
  kind: "invariant",
  name: "mongodb-primary-reaches-a-majority",
  statement:
    "A primary that hears from fewer than a majority, itself included, steps down within twice the election time-out.",
  source: "MongoDB's manual, replica set primary",
  watches: [member],
  // Faults can keep a short run from electing a primary.
  onOccasion: true,

  watch(world) {
    let checked = 0;
    const heard = new Map<Address, Map<Address, number>>();
    /** Since when somebody should have stepped down: who was paused has yet to notice. */
    const overdue = new Map<Address, number>();
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { event, who } = step.by(member)!;
        const { address, state } = who;
        const { now } = world;
        const { members, config } = state.setup;
        const own = heard.get(address) ?? new Map<Address, number>();
        heard.set(address, own);
        if (event?.kind === "message") {
          const { from, message } = event;
          own.set(message.kind === "position" ? message.member : from, now);
        }
        if (state.leading === undefined) return void overdue.delete(address);
        checked += 1;
        const since = now - 1.5 * config.electionTimeout;
        const near = members.filter(
          (each) => each.address === address || (own.get(each.address) ?? 0) >= since,
        );
        if (2 * near.length > members.length || since < 0) return void overdue.delete(address);
        const from = overdue.get(address) ?? now;
        overdue.set(address, from);
        if (now - from < config.electionTimeout / 2) return undefined;
        return `${address} is still the primary, and hears ${near.length} of ${counted(members.length, "member")}`;
      },
    };
  },
};
