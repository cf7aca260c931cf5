import type { Address } from "../../../sim/kernel/role.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { Invariant } from "../../property.ts";

export const relationalOnePrimaryATimeline: Invariant = {
  kind: "invariant",
  name: "relational-one-primary-a-timeline",
  statement: "Each timeline has at most one primary.",
  source: "PostgreSQL manual, timelines",
  watches: [server],
  // Faults can keep a short run from promoting a primary.
  onOccasion: true,

  watch() {
    let checked = 0;
    const promoted = new Map<number, Address>();
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { address, state } = step.by(server)!.who;
        if (state.leading === undefined) return undefined;
        checked += 1;
        const known = promoted.get(state.timeline);
        if (known === address) return undefined;
        promoted.set(state.timeline, address);
        if (known === undefined) return undefined;
        return `${address} and ${known} are both primary of timeline ${state.timeline}`;
      },
    };
  },
};
