import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { catalogScenario } from "../catalog-scenario.ts";

const source = "MongoDB's manual, mongos, targeted and broadcast operations; claim K7";

const machines = { a: 22, b: 21, c: 21 };

/** Each shard has one member, so that the cases differ only in the number of shards. */
const cluster = (shards: number) => mongodb({ shards, membersPerShard: 1 });

const contactsShards = (shards: number) =>
  within(
    "shardsPerQuery",
    { atLeast: shards, atMost: shards },
    "A query goes to every shard that may hold a matching document.",
    source,
  );

const latencyRelativeTo64Shards = (bounds: {
  readonly atLeast?: number;
  readonly atMost?: number;
}) =>
  timesThatOf(
    "64 shards",
    "queryLatencyP50",
    bounds,
    "A query takes as long as the slowest shard that it contacts.",
    source,
  );

/** One message in a hundred takes ten times the median, which models occasional machine pauses. */
const longTailLatency = lognormal({ median: ms(0.4), p99: ms(4) });

const createWorkload = (index: "customer" | undefined) =>
  openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix: { put: 0.4, query: 0.6 },
    keys: uniformKeys({ keys: 400 }),
    table: "orders",
    attributes: [
      {
        name: "customer",
        values: prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 100 }) }),
      },
    ],
    queries: {
      wants: { kind: "all" },
      ...(index === undefined ? {} : { index: { name: index, by: index } }),
    },
  });

export default catalogScenario({
  name: "index-over-all-shards",
  topic: "indexes",
  question: "How slow is a MongoDB scatter-gather query that does not include the shard key?",
  answer: {
    outcome: [
      about(
        ["64 shards", "1 shard"],
        (many, one) =>
          `the median query without the shard key took ${many.figure("queryLatencyP50")} on 64 shards and ${one.figure("queryLatencyP50")} on 1 shard`,
      ),
    ],
    result: [],
    cause: [
      about(
        "64 shards",
        "Each shard indexes only its own documents, so only the shard key can limit a query to one shard.",
      ),
      about("64 shards", "A query without the shard key waits for the slowest of all shards."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["64 shards", "1 shard"],
    metrics: ["shardsPerQuery", "queryLatencyP50", "queryLatencyP99"],
  },
  source,
  claims: ["K7"],
  figures: { K7: ["shardsPerQuery", "queryLatencyP50", "queryLatencyP99"] },

  topology: {
    timerPhases: "random",
    zones: Object.entries(machines).map(([name, count]) => ({ name, machines: count, clients: 2 })),
    // Latency is the same between all machines.
    withinZone: longTailLatency,
    acrossZones: longTailLatency,
  },
  workload: createWorkload("customer"),
  faults: [],
  duration: seconds(2),
  settle: seconds(1),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "64 shards",
      system: cluster(64),
      expect: [holds(allServed), holds(contactsShards(64))],
    },
    {
      name: "16 shards",
      system: cluster(16),
      expect: [holds(allServed), holds(contactsShards(16))],
    },
    {
      name: "4 shards",
      system: cluster(4),
      expect: [
        holds(allServed),
        holds(contactsShards(4)),
        holds(latencyRelativeTo64Shards({ atMost: 0.9 })),
      ],
    },
    {
      name: "1 shard",
      system: cluster(1),
      expect: [
        holds(allServed),
        holds(contactsShards(1)),
        holds(latencyRelativeTo64Shards({ atMost: 0.8 })),
      ],
    },
    {
      name: "64 shards, query includes the shard key",
      system: cluster(64),
      workload: createWorkload(undefined),
      expect: [
        holds(allServed),
        holds(contactsShards(1)),
        breaks(
          latencyRelativeTo64Shards({ atLeast: 1 }),
          "the hash of the shard key identifies the one shard with the documents",
        ),
      ],
    },
  ],
});
