import { within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { servedFrom } from "../../../properties/checks/histories/served-from.ts";
import { dnsClientsRecover } from "../../../properties/systems/dns-2025/finals/dns-clients-recover.ts";
import { dnsPlansApplyInOrder } from "../../../properties/systems/dns-2025/finals/dns-plans-apply-in-order.ts";
import { dnsRegionalEndpointResolves } from "../../../properties/systems/dns-2025/finals/dns-regional-endpoint-resolves.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dns2025, dnsMachine, enactorMachine } from "../../systems/dns-2025.ts";

const source = "claim O4; PES25";

const neverEmpty = within(
  "emptyDnsRecordDuration",
  { atMost: 0 },
  "The regional DNS record is never empty.",
  source,
);
const allLookupsSucceed = within(
  "dnsLookupsFailed",
  { atMost: 0 },
  "Every DNS lookup of the regional endpoint returns an address.",
  source,
);

/** Confirms that the race occurred: an update arrived at a record that already had a newer plan. */
const staleUpdateArrived = reached("older-plan-came");

/**
 * A plan is a numbered list of addresses. Three enactors (a, b and c) each apply the newest plan to
 * 30 DNS records and then clean up old plans. A slow link delays enactor a, so that it overwrites
 * c's newer plan just before c's cleanup deletes a's plan.
 *
 * Each enactor runs every 10 s, a third of a period apart (a at 43.3 s, b at 46.7 s, c at 50 s).
 * Normally, applying a plan updates 30 records at 0.2 s each, or 6 s including responses.
 *
 * Enactor a starts its check at 43.3 s, which takes two slow messages. Each of the ten records
 * before the regional one takes two more messages and 0.2 s, and the eleventh update takes one more
 * message. That is 2 s plus 23 messages of 0.38 s, so the update arrives at 54.1 s, 10.4 s after
 * the check. Message jitter of 0.06 s shifts this by up to 1.4 s.
 *
 * Enactor c applies its plan to that record at 52.1 s and cleans up at 56 s, so a's update falls in
 * between on every seed. The plan of a (43.7 s) is 31 generations older than that of c (50 s),
 * which exceeds the cleanup threshold of 20. No earlier cleanup deletes it, because b's cleanup at
 * 52.7 s uses a plan from 46.7 s, which is only 15 generations newer.
 *
 * The link recovers after the cleanup, but the record does not.
 */
export default scenario({
  name: "dns-outage-of-2025",
  topic: "operations",
  question:
    "How did a race between enactors, which apply DNS plans, cause the DynamoDB outage of October 2025?",
  answer: {
    outcome: [
      about("as in 2025", ({ figure, finding, value }) =>
        value("emptyDnsRecordDuration") === 0
          ? "the DNS record was never empty with the 2025 design"
          : `a delayed enactor applied an old plan, ${finding("active-plan-exists", "the plan was kept")}, and the DNS record was empty for ${figure("emptyDnsRecordDuration")}`,
      ),
    ],
    result: [
      about("as in 2025", "DNS lookups failed until an operator repaired the record."),
      about(
        ["plans applied with compare-and-set", "cleanup keeps the active plan"],
        "Either compare-and-set or a cleanup that keeps the active plan prevented the outage.",
      ),
    ],
    cause: [
      about(
        "as in 2025",
        "An enactor checks only once that its plan is the newest, and cleanup checks a plan's age but not whether it is in use.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: ["as in 2025", "plans applied with compare-and-set"],
    metrics: ["emptyDnsRecordDuration", "dnsLookupsFailed", "requestsServed"],
  },
  source:
    "AWS, Summary of the Amazon DynamoDB Service Disruption in the Northern Virginia Region, 19 and 20 October 2025 (PES25)",
  claims: ["O4"],
  figures: {
    O4: [
      "emptyDnsRecordDuration",
      "staleDnsUpdateDelay",
      "timeToRepair",
      "dnsLookupsFailed",
      "requestsServed",
    ],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
    // Half of the round-trip times measured within and between zones, as in the DynamoDB scenarios.
    withinZone: lognormal({ median: ms(0.125), p99: ms(0.3) }),
    acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
    bandwidth: 1_250_000_000,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 60 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 300 }),
  }),
  faults: [
    slowLink({
      between: [[enactorMachine("a")], [dnsMachine]],
      delay: ms(380),
      jitter: ms(60),
      from: seconds(41),
      until: seconds(57),
    }),
  ],
  duration: seconds(150),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "as in 2025",
      system: dns2025(),
      expect: [
        breaks(
          dnsRegionalEndpointResolves,
          "a delayed enactor overwrites a newer plan with an old one, because its earlier check is " +
            "stale, and another enactor's cleanup then deletes that plan as outdated",
        ),
        breaks(dnsPlansApplyInOrder, "the enactor checks only once, before all 30 updates"),
        breaks(neverEmpty, "only an operator can repair a record whose plan was deleted"),
        breaks(allLookupsSucceed, "a record without a plan has no addresses"),
        breaks(
          servedFrom({ from: seconds(60), share: 0.95 }),
          "closed connections cannot be reopened",
        ),
        holds(dnsClientsRecover),
        staleUpdateArrived,
        reached("change-refused-as-inconsistent"),
        reached("restored-by-hand"),
      ],
      breaksInvariants: {
        "active-plan-exists": "cleanup checks a plan's age but not whether it is in use",
      },
    },
    {
      // The delayed enactor gives up at the first record that another enactor has changed in the
      // meantime.
      name: "plans applied with compare-and-set",
      system: dns2025({ recordUpdateCheck: "compare-and-set" }),
      expect: [
        holds(dnsRegionalEndpointResolves),
        holds(dnsPlansApplyInOrder),
        holds(neverEmpty),
        holds(allLookupsSucceed),
        holds(allServed),
        staleUpdateArrived,
        reached("gave-up-overtaken"),
      ],
    },
    {
      // The record is not emptied, but it stays outdated until the next enactor updates it.
      name: "cleanup keeps the active plan",
      system: dns2025({ cleanupPolicy: "keep-referenced" }),
      expect: [
        holds(dnsRegionalEndpointResolves),
        breaks(
          dnsPlansApplyInOrder,
          "cleanup keeps the old plan, but that plan still overwrites the newer one",
        ),
        holds(neverEmpty),
        holds(allLookupsSucceed),
        holds(allServed),
        staleUpdateArrived,
      ],
    },
    {
      name: "both fixes",
      system: dns2025({ recordUpdateCheck: "compare-and-set", cleanupPolicy: "keep-referenced" }),
      expect: [
        holds(dnsRegionalEndpointResolves),
        holds(dnsPlansApplyInOrder),
        holds(neverEmpty),
        holds(allLookupsSucceed),
        holds(allServed),
        staleUpdateArrived,
        reached("gave-up-overtaken"),
      ],
    },
  ],
});
