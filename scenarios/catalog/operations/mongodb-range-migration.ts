import { within } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const source = "MongoDB's manual, sharded cluster balancer, and range migration procedure";

/** Two of three shards are new. Ranges are as small as the collection, and copied document by document. */
const growing = {
  shards: 3,
  filledShards: 1,
  rangeSize: 1_400,
  documentsAtOnce: 1,
  balancerEvery: ms(200),
} as const;

export default scenario({
  name: "mongodb-range-migration",
  topic: "operations",
  question: "MongoDB's balancer moves documents to new shards: do those notice who write them?",
  answer: ({ figure }) => [
    `Hardly: their slowest write takes ${figure("writeLatencyMax")}, and none is lost.`,
    "Documents are copied while they are in use, and writes wait for the last changes alone.",
  ],
  source,
  claims: [],
  figures: { "–": ["writeLatencyP50", "writeLatencyP99", "writeLatencyMax"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 3, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 500 }),
    mix: { get: 0.3, update: 0.7 },
    keys: zipf({ keys: 200, exponent: 0.5 }),
    valueBytes: 100,
  }),
  faults: [],
  duration: seconds(3),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "the balancer at work",
      system: mongodb(growing),
      expect: [
        holds(allServed),
        holds(linearizable),
        holds(
          within(
            "writeLatencyMax",
            { atMost: 100 },
            "Writes wait while the last changes are copied, and no longer.",
            source,
          ),
        ),
        reached("range-moved", 2),
      ],
    },
    {
      name: "the last changes forgotten",
      system: mongodb({ ...growing, bugs: ["moves-without-the-last-changes"] }),
      breaksInvariants: {
        "mongodb-migrations-are-complete": "the recipient lacks the last changes",
      },
      expect: [
        breaks(linearizable, "what was written while its range was copied stays where it was"),
      ],
    },
    {
      name: "old maps accepted",
      // When it is back it learns a newer map than the others have.
      faults: [crash({ machine: "router-b", from: seconds(1.5), until: seconds(1.7) })],
      system: mongodb({ ...growing, bugs: ["old-maps-are-good-enough"] }),
      expect: [breaks(linearizable, "routers go on asking the shard that had the range before")],
    },
  ],
});
