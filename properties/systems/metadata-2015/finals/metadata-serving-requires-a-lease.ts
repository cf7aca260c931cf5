import { toMs } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { getMetadataFleet, isFinding } from "./fleet-metrics.ts";

export const metadataServingRequiresALease = defineFinalCheck({
  name: "metadata-serving-requires-a-lease",
  label: "servers stop when their leases expire",
  aspect: "other",
  violation: "a server kept serving without a lease",
  statement: "A storage server takes itself out of service when its lease expires.",
  source:
    "AWS's 2015 post-event summary (servers that could not get their membership removed themselves)",

  check(world) {
    const fleet = getMetadataFleet(world);
    if (isFinding(fleet)) return fleet;
    const { servers } = fleet;
    const checked = servers.length;
    const offender = servers.find(({ state, clock }) => state.serving && clock > state.leaseEnd);
    if (offender !== undefined) {
      const { address, state, clock } = offender;
      const overdue = toMs(clock - state.leaseEnd);
      const reason = `${address} is still serving ${overdue} ms after its lease expired`;
      return { verdict: "broken", checked, reason };
    }
    const serving = servers.filter(({ state }) => state.serving).length;
    const reason = `${serving} of ${counted(checked, "server")} are in service, each with a valid lease`;
    return { verdict: "holds", checked, reason };
  },
});
