/** The catalog of injectable bugs in the metadata service of the 2015 outage. */

import { metadataLeasesWithinGrants } from "../../../properties/systems/metadata-2015/finals/metadata-leases-within-grants.ts";
import { metadataServingRequiresALease } from "../../../properties/systems/metadata-2015/finals/metadata-serving-requires-a-lease.ts";
import { metadataWorkIsConstant } from "../../../properties/systems/metadata-2015/finals/metadata-work-is-constant.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/metadata-2015/bugs.ts";
import type { Config } from "../../../sim/systems/metadata-2015/settings.ts";
import { type BugCatalog, createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { metadata2015, metadataMachine } from "../../systems/metadata-2015.ts";

const duration = seconds(90);

/**
 * The 2015 fleet at a quarter of its size (30 servers and one metadata core), partitioned for two
 * seconds.
 */
const createReproduction = (config: Partial<Config>): Scenario =>
  scenario({
    name: "shows-a-bug-of-the-metadata-service",
    question:
      "After a short network disruption, do storage servers serve requests only while they hold a lease?",
    source: "bugs.ts",
    topology: {
      zones: [{ name: "a", machines: 30 }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    faults: [
      networkPartition({
        groups: [[metadataMachine], ["a"]],
        from: seconds(20),
        until: seconds(22),
      }),
    ],
    duration,
    seeds: { first: 1, count: 20 },
    cases: [{ system: metadata2015({ metadataCores: 1, ...config }), expect: [] }],
  });

const defineBug = createBugDefiner(bugs, createReproduction);

export default [
  defineBug("serve-without-lease", metadataServingRequiresALease, {}),
  defineBug("lease-from-receipt", metadataLeasesWithinGrants, { indexesPerTable: 0 }),
  defineBug(
    "full-list-to-the-lagging",
    metadataWorkIsConstant({ stretch: seconds(4), until: duration }),
    { constantWork: true },
  ),
] satisfies BugCatalog;
