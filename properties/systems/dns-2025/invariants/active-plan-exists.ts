import { counted } from "../../../../sim/parts/text/counted.ts";
import { dnsService } from "../../../../sim/systems/dns-2025/dns-service.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/** Inspects the DNS service's plan store after every record change and every cleanup. */
export const activePlanExists = defineInvariant({
  name: "active-plan-exists",
  label: "active DNS plan exists",
  aspect: "other",
  violation: "the active DNS plan was deleted",
  statement: "Every DNS record refers to a plan that still exists, so no record is empty.",
  source: "claim O4; AWS's 2025 post-event summary (the active plan was deleted)",
  watches: [dnsService],
  createCheck({ count }) {
    return ({ actor, event }) => {
      if (event?.kind !== "persisted" || event.record.change.kind === "store") {
        return undefined;
      }
      count();
      const { plans, records } = actor.state.zone;
      const endpoint = records.findIndex((generation) => !plans.has(generation));
      if (endpoint === -1) return undefined;
      const missing = records.filter((generation) => !plans.has(generation)).length;
      return (
        `the DNS record of endpoint ${endpoint} refers to plan ${records[endpoint]}, which is not among ` +
        `the ${counted(plans.size, "stored plan")}; empty records: ${missing} of ${records.length}`
      );
    };
  },
});
