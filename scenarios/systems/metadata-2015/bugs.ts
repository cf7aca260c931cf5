/** Bugs of the metadata service of 2015. */

import { metadataLeasesWithinGrants } from "../../../properties/metadata-2015/finals/metadata-leases-within-grants.ts";
import { metadataNobodyServesWithoutALease } from "../../../properties/metadata-2015/finals/metadata-nobody-serves-without-a-lease.ts";
import { metadataWorkIsConstant } from "../../../properties/metadata-2015/finals/metadata-work-is-constant.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/metadata-2015/bugs.ts";
import type { Config } from "../../../sim/systems/metadata-2015/settings.ts";
import type { BugCatalogue } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { metadata2015, metadataMachine } from "../metadata-2015.ts";

const duration = seconds(90);

/** Thirty servers and one core: the fleet of 2015, a quarter of its size, cut off for two seconds. */
const disruption = (config: Partial<Config> = {}): Scenario =>
  scenario({
    name: "shows-a-bug-of-the-metadata-service",
    question: "Do storage servers serve only with a lease, after a short network disruption?",
    source: "bugs.ts",
    claims: [],
    topology: {
      zones: [{ name: "a", machines: 30 }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    faults: [cut({ groups: [[metadataMachine], ["a"]], from: seconds(20), until: seconds(22) })],
    duration,
    seeds: { first: 1, count: 20 },
    cases: [{ system: metadata2015({ metadataCores: 1, ...config }), expect: [] }],
  });

export default [
  {
    name: "serve-without-lease",
    statement: bugs["serve-without-lease"].mistake,
    caughtBy: metadataNobodyServesWithoutALease,
    reproduction: () => disruption(),
  },
  {
    name: "lease-from-receipt",
    statement: bugs["lease-from-receipt"].mistake,
    caughtBy: metadataLeasesWithinGrants,
    reproduction: () => disruption({ indexesPerTable: 0 }),
  },
  {
    name: "full-list-to-the-lagging",
    statement: bugs["full-list-to-the-lagging"].mistake,
    caughtBy: metadataWorkIsConstant({ stretch: seconds(4), until: duration }),
    reproduction: () => disruption({ constantWork: true }),
  },
] satisfies BugCatalogue;
