/**
 * The catalog of injectable bugs in the DNS automation of the 2025 outage. An enactor is a process
 * that applies DNS plans and deletes old ones.
 */

import { dnsClientsRecover } from "../../../properties/systems/dns-2025/finals/dns-clients-recover.ts";
import { dnsPlansApplyInOrder } from "../../../properties/systems/dns-2025/finals/dns-plans-apply-in-order.ts";
import { activePlanExists } from "../../../properties/systems/dns-2025/invariants/active-plan-exists.ts";
import { crash } from "../../../sim/faults/crash.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/dns-2025/bugs.ts";
import type { Config } from "../../../sim/systems/dns-2025/settings.ts";
import dnsOutage from "../../catalog/operations/dns-outage-of-2025.ts";
import type { BugCatalog } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { dns2025, dnsMachine, enactorMachine } from "../../systems/dns-2025.ts";

/** Delays messages between an enactor and the DNS service by `delay` in each direction. */
const slowEnactorLink = (zone: string, from: number, until: number, delay: Duration): FaultSpec =>
  slowLink({
    between: [[enactorMachine(zone)], [dnsMachine]],
    delay,
    jitter: ms(1),
    from: seconds(from),
    until: seconds(until),
  });

/** Three zones with one enactor each, and no client workload. */
const createReproduction = (config: Partial<Config>, faults: readonly FaultSpec[] = []): Scenario =>
  scenario({
    name: "shows-a-bug-of-the-dns-automation",
    question: "Are DNS plans applied in order?",
    source: "bugs.ts",
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 2 })),
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    faults,
    duration: seconds(70),
    seeds: { first: 1, count: 20 },
    cases: [{ system: dns2025(config), expect: [] }],
  });

export default [
  {
    name: "expects-whatever-is-there",
    statement: bugs["expects-whatever-is-there"].mistake,
    caughtBy: dnsPlansApplyInOrder,
    reproduction: () =>
      createReproduction({ recordUpdateCheck: "compare-and-set" }, [
        slowEnactorLink("a", 41, 57, ms(380)),
      ]),
  },
  {
    name: "age-from-the-newest-plan",
    statement: bugs["age-from-the-newest-plan"].mistake,
    caughtBy: activePlanExists,
    reproduction: () => createReproduction({ recordUpdateCheck: "compare-and-set" }),
  },
  {
    name: "references-read-too-early",
    statement: bugs["references-read-too-early"].mistake,
    caughtBy: activePlanExists,
    // There is one record. Enactor c, also slow, lists plans at 50 s and deletes them at 54 s.
    // Enactor a applies its plan at 52 s.
    reproduction: () =>
      createReproduction(
        {
          cleanupPolicy: "keep-referenced",
          endpoints: 1,
          retainedGenerations: 5,
          enactorRequestTimeout: seconds(30),
        },
        [
          slowEnactorLink("a", 31, 60, seconds(6.22)),
          slowEnactorLink("c", 35, 60, seconds(2)),
          crash({ machine: enactorMachine("b"), from: seconds(10), until: seconds(60) }),
        ],
      ),
  },
  {
    name: "empty-answer-kept-for-ever",
    statement: bugs["empty-answer-kept-for-ever"].mistake,
    caughtBy: dnsClientsRecover,
    // This is the real outage: the record is emptied with or without the bug, and clients retry the
    // lookup.
    reproduction: () => ({
      ...dnsOutage,
      cases: [{ ...dnsOutage.cases[0]!, system: dns2025(), expect: [] }],
    }),
  },
] satisfies BugCatalog;
