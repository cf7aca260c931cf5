import { servedFrom } from "../../../properties/checks/histories/served-from.ts";
import { metadataFleetRecovers } from "../../../properties/systems/metadata-2015/finals/metadata-fleet-recovers.ts";
import { metadataLeasesWithinGrants } from "../../../properties/systems/metadata-2015/finals/metadata-leases-within-grants.ts";
import { metadataOverloadEnds } from "../../../properties/systems/metadata-2015/finals/metadata-overload-ends.ts";
import { metadataServingRequiresALease } from "../../../properties/systems/metadata-2015/finals/metadata-serving-requires-a-lease.ts";
import { metadataWorkIsConstant } from "../../../properties/systems/metadata-2015/finals/metadata-work-is-constant.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { metadata2015, metadataMachine } from "../../systems/metadata-2015.ts";

/** The only fault in the run. */
const disruption = { from: seconds(20), until: seconds(22) };
/** The time allowed for recovery after the disruption ends. */
const within = seconds(60);
/** The end of the workload. */
const until = seconds(120);

const fleetRecovers = metadataFleetRecovers({ disruption, within, until });
const overloadEnds = metadataOverloadEnds({ disruption, within, until });
const clientsAreServed = servedFrom({ from: (disruption.until + within) as Duration, share: 0.95 });

/** All 120 storage servers detect the two-second loss of the metadata service. */
const storm = reached("connection-lost", 120);

/**
 * See `sim/systems/metadata-2015/costs.ts` for the arithmetic. One request per server every ten
 * seconds uses 60% of the service's capacity, and one per second needs six times its capacity.
 * Clients spread over all servers, so the share of rejected requests equals the share of servers
 * that are out of service.
 */
export default scenario({
  name: "metadata-storm-of-2015",
  topic: "operations",
  question:
    "Does the metadata service recover by itself from a retry storm like the DynamoDB outage of 2015?",
  answer: {
    outcome: [
      about(
        "2015 design",
        ({ finding }) =>
          `with the 2015 design, ${finding("metadata-overload-ends", "the metadata service recovered")}`,
      ),
      about(
        "backoff and jitter",
        ({ finding }) =>
          `with backoff and jitter, ${finding("metadata-overload-ends", "the metadata service recovered")}`,
      ),
    ],
    result: [
      about("2015 design", "A two-second network partition started an overload that outlasted it."),
    ],
    cause: [
      about(
        "2015 design",
        "Storage servers retry membership requests that time out, and the retries alone exceed the service's capacity. A server without its membership rejects requests.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: ["2015 design", "constant-work design"],
    metrics: ["metadata-fleet-recovers", "requestsServed", "longestOutage"],
  },
  source:
    "AWS, Summary of the Amazon DynamoDB Service Disruption, 20 September 2015 (PES15); DynamoDB's paper (ATC '22), §6.6",
  claims: ["O3"],
  figures: { O3: ["longestOutage", "requestsServed"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 40, clients: 2 })),
    // Half of the round-trip times measured within and between zones, as in the DynamoDB scenarios.
    withinZone: lognormal({ median: ms(0.125), p99: ms(0.3) }),
    acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
    bandwidth: 1_250_000_000,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 20 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 300 }),
  }),
  faults: [networkPartition({ groups: [[metadataMachine], ["a", "b", "c"]], ...disruption })],
  duration: until,
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "2015 design",
      system: metadata2015(),
      expect: [
        breaks(
          fleetRecovers,
          "120 servers that retry every second need six times the service's capacity, so " +
            "every response is too late and the retries never stop",
        ),
        breaks(overloadEnds, "the retries sustain the overload after its cause is gone"),
        breaks(clientsAreServed, "a server without a lease rejects requests"),
        holds(metadataServingRequiresALease),
        storm,
      ],
    },
    {
      // Membership lists are a fifth as long, so the service handles 100 per second. Of the 120
      // requests in the first second, 100 succeed, and the other 20 succeed on retry.
      name: "smaller membership lists (no GSIs)",
      system: metadata2015({ indexesPerTable: 0 }),
      expect: [
        holds(fleetRecovers),
        holds(overloadEnds),
        holds(clientsAreServed),
        holds(metadataServingRequiresALease),
        holds(metadataLeasesWithinGrants),
        storm,
      ],
    },
    {
      // 24 cores produce 120 lists per second, which is enough for a fleet that retries every
      // second.
      name: "six times the capacity",
      system: metadata2015({ metadataCores: 24 }),
      expect: [
        holds(fleetRecovers),
        holds(overloadEnds),
        holds(clientsAreServed),
        holds(metadataServingRequiresALease),
        holds(metadataLeasesWithinGrants),
        storm,
      ],
    },
    {
      // The service needs 120 / 20 = 6 s to produce every list, so the last one arrives within the
      // 8 s timeout.
      name: "longer timeout, fewer renewals",
      system: metadata2015({
        membershipRequestTimeout: seconds(8),
        renewalInterval: seconds(20),
        membershipLease: seconds(30),
      }),
      expect: [
        holds(fleetRecovers),
        holds(overloadEnds),
        holds(clientsAreServed),
        holds(metadataServingRequiresALease),
        holds(metadataLeasesWithinGrants),
        storm,
      ],
    },
    {
      // Backoff delays are up to 2, 4, 8, 16 and 30 s. From the fourth attempt on, the 120 servers
      // send fewer than 20 requests per second, and the queue drains.
      name: "backoff and jitter",
      system: metadata2015({ retryBackoff: true }),
      expect: [
        holds(fleetRecovers),
        holds(overloadEnds),
        holds(clientsAreServed),
        holds(metadataServingRequiresALease),
        holds(metadataLeasesWithinGrants),
        storm,
      ],
    },
    {
      // 120 pushes of 20 ms every 4 s use 15% of four cores before, during and after the
      // disruption.
      name: "constant-work design",
      system: metadata2015({ constantWork: true }),
      expect: [
        holds(fleetRecovers),
        holds(metadataWorkIsConstant({ stretch: seconds(4), until })),
        holds(clientsAreServed),
        holds(metadataServingRequiresALease),
        holds(metadataLeasesWithinGrants),
      ],
    },
  ],
});
