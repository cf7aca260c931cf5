import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { indexesConverge } from "../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const indexNames = ["by-customer", "by-product", "by-shop", "by-courier", "by-month"] as const;

const withIndexes = (count: number, settings: Partial<Config> = {}) =>
  fleet({
    tables: [
      {
        name: "orders",
        capacity: { mode: "on-demand" },
        partitions: 2,
        indexes: indexNames.slice(0, count).map((name) => ({ name, key: name, partitions: 1 })),
      },
    ],
    ...settings,
  });

const source = "claim K3; developer guide, GSI (asynchronous)";

const latencyUnaffected = [
  timesThatOf(
    "no GSI",
    "writeLatencyP50",
    { atMost: 1.1 },
    "Median write latency is at most 10% higher than without indexes.",
    source,
  ),
  timesThatOf(
    "no GSI",
    "writeLatencyP99",
    { atMost: 1.3 },
    "The p99 write latency is at most 30% higher than without indexes.",
    source,
  ),
];

/**
 * A plain write takes about 2 ms. A synchronous index update repeats that path: propagator, router,
 * leader of the index partition, its quorum, and back.
 */
const latencyIncreases = timesThatOf(
  "no GSI",
  "writeLatencyP50",
  { atLeast: 1.6 },
  "A write that waits for its indexes takes at least 60% longer.",
  source,
);

export default scenario({
  name: "index-does-not-slow-writes",
  topic: "indexes",
  question: "Do GSIs increase write latency?",
  answer: {
    outcome: [
      about(
        ["no GSI", "five GSIs"],
        (none, five) =>
          `median write latency was ${none.figure("writeLatencyP50")} with no GSI and ${five.figure("writeLatencyP50")} with five GSIs`,
      ),
    ],
    result: [],
    cause: [
      about("five GSIs", "DynamoDB updates GSIs asynchronously, after it acknowledges the write."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["five GSIs", "five GSIs, updated synchronously"],
    metrics: ["writeLatencyP50", "writeLatencyP99"],
  },
  source,
  claims: ["K3"],
  figures: { K3: ["writeLatencyP50", "writeLatencyP99"] },

  topology: threeZones({ machines: 2, clients: 2 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 40 }),
    writes: 1,
    keys: uniformKeys({ keys: 400 }),
    table: "orders",
    attributes: indexNames.map((name) => ({
      name,
      values: prefixed({ prefix: `${name}-`, keys: uniformKeys({ keys: 50 }) }),
    })),
  }),
  faults: [],
  duration: seconds(5),
  settle: seconds(5),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "no GSI",
      system: withIndexes(0),
      expect: [
        holds(
          within("writeLatencyP50", { atMost: 3 }, "Median write latency is at most 3 ms.", source),
        ),
      ],
    },
    {
      name: "one GSI",
      system: withIndexes(1),
      expect: [...latencyUnaffected.map(holds), holds(indexesConverge)],
    },
    {
      name: "five GSIs",
      system: withIndexes(5),
      expect: [...latencyUnaffected.map(holds), holds(indexesConverge)],
    },
    {
      name: "one GSI, updated synchronously",
      system: withIndexes(1, { gsiPropagationMode: "synchronous" }),
      expect: [
        ...latencyUnaffected
          .slice(0, 1)
          .map((check) => breaks(check, "each write waits for its index")),
        holds(latencyIncreases),
        holds(indexesConverge),
      ],
    },
    {
      name: "five GSIs, updated synchronously",
      system: withIndexes(5, { gsiPropagationMode: "synchronous" }),
      expect: [
        ...latencyUnaffected
          .slice(0, 1)
          .map((check) => breaks(check, "each write waits for the slowest index")),
        holds(latencyIncreases),
        holds(indexesConverge),
      ],
    },
  ],
});
