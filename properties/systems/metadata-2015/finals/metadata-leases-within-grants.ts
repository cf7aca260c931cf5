import { toMs } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineFinalCheck } from "../../../contracts/property.ts";
import { getMetadataFleet, isFinding, type ServerView, type ServiceView } from "./fleet-metrics.ts";

/**
 * At the end of the run, no server may believe that it holds its partitions for longer than the
 * metadata service does, because the service would then reassign them. Remaining durations are
 * compared, since the two clocks differ.
 */
export const metadataLeasesWithinGrants = defineFinalCheck({
  name: "metadata-leases-within-grants",
  label: "leases end within their grants",
  aspect: "other",
  violation: "a lease outlasted its grant",
  statement: "A storage server's lease expires no later than the metadata service's record of it.",
  source: "the definition of a lease (Gray and Cheriton, SOSP '89)",

  check(world) {
    const fleet = getMetadataFleet(world);
    if (isFinding(fleet)) return fleet;
    const { servers, service } = fleet;
    const holders = servers.filter(({ state, clock }) => state.leaseEnd > clock);
    const checked = holders.length;
    if (checked === 0)
      return createUnknownFinding("no storage server holds a lease at the end of the run");
    const offender = holders.find((server) => computeLeaseExcess(server, service) > 0);
    if (offender === undefined) {
      return {
        verdict: "holds",
        checked,
        reason: `checked ${counted(checked, "lease")}; none outlasts its grant`,
      };
    }
    const reason = `the lease of ${offender.address} lasts ${toMs(computeLeaseExcess(offender, service))} ms longer than the metadata service granted`;
    return { verdict: "broken", checked, reason };
  },
});

/** The µs by which a server's lease outlasts its grant. */
function computeLeaseExcess({ state, clock }: ServerView, service: ServiceView): number {
  const { grantedUntil } = service.state.entries[state.setup.index]!;
  return state.leaseEnd - clock - (grantedUntil - service.clock);
}
