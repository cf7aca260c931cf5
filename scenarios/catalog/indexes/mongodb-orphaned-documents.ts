import { within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { threeZones } from "../three-zones.ts";

const source =
  "MongoDB's manual, read concern available, and orphaned documents; SERVER-3645, SERVER-8948";

/**
 * A small collection with correspondingly small ranges. Orphaned documents are not cleaned up
 * before the run ends.
 */
const migratingCluster = {
  shards: 3,
  initiallyPopulatedShards: 1,
  rangeSize: 2_000,
  balancerInterval: ms(500),
  readPreference: "secondary",
} as const;

const noDoubleCounting = within(
  "documentsCountedTwice",
  { atMost: 0 },
  "A query returns each document only once.",
  source,
);

export default scenario({
  name: "mongodb-orphaned-documents",
  topic: "indexes",
  question: "Are MongoDB counts correct while the balancer migrates documents between shards?",
  answer: {
    outcome: [
      about(
        "read concern local",
        ({ counted }) =>
          `${counted("documentsCountedTwice", "document")} counted twice with read concern local`,
      ),
    ],
    result: [
      about("read concern local", "With read concern local, no document was counted twice."),
      about("read concern available", "With read concern available, counts were too high."),
    ],
    cause: [
      about(
        "read concern local",
        "Migrated documents remain on the old shard as orphans for a while, and read concern local filters them out.",
      ),
      about("read concern available", "Read concern available does not."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["read concern available", "read concern local"],
    metrics: ["documentsCountedTwice"],
    labels: { documentsCountedTwice: "documents counted twice, over all queries" },
  },
  source,
  claims: [],
  figures: { "–": ["documentsCountedTwice", "shardsPerQuery", "queryLatencyP50"] },

  topology: threeZones({ machines: 3, clients: 2 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 120 }),
    mix: { put: 0.7, query: 0.3 },
    keys: uniformKeys({ keys: 300 }),
    valueBytes: 100,
    table: "orders",
    attributes: [
      { name: "state", values: prefixed({ prefix: "state-", keys: uniformKeys({ keys: 3 }) }) },
    ],
    queries: { wants: { kind: "all" }, index: { name: "state", by: "state" } },
  }),
  faults: [],
  duration: seconds(6),
  seeds: { first: 1, count: 100 },

  cases: [
    {
      name: "read concern local",
      system: mongodb(migratingCluster),
      expect: [holds(allServed), holds(noDoubleCounting), reached("range-moved", 2)],
    },
    {
      name: "read concern available",
      system: mongodb({ ...migratingCluster, eventualReadLevel: "available" }),
      expect: [
        holds(allServed),
        breaks(
          noDoubleCounting,
          "migrated documents remain on the old shard and are counted there too",
        ),
        reached("range-moved", 2),
      ],
    },
  ],
});
