import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const source = "MongoDB's manual, mongos, targeted and broadcast operations; claim K7";

const machines = { a: 22, b: 21, c: 21 };

/** Each shard has one member, so that only the number of shards differs. */
const cluster = (shards: number) => mongodb({ shards, shardMembers: 1 });

const asking = (shards: number) =>
  within(
    "shardsAskedEach",
    { atLeast: shards, atMost: shards },
    "A query goes to every shard that may have what it asks for.",
    source,
  );

const timesThatOfAll = (bounds: { readonly atLeast?: number; readonly atMost?: number }) =>
  timesThatOf(
    "64 shards",
    "queryLatencyP50",
    bounds,
    "A query takes as long as the slowest of the shards that it asks.",
    source,
  );

/** One message in a hundred takes ten times as long as most, as where machines pause now and then. */
const paused = lognormal({ median: ms(0.4), p99: ms(4) });

const load = (index: "customer" | undefined) =>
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

export default scenario({
  name: "index-over-all-shards",
  topic: "indexes",
  question:
    "Each shard of MongoDB indexes its own documents: what does a query wait for that names no shard key?",
  answer: ({ figure }) => [
    `For the slowest of all: ${figure("queryLatencyP50", "64 shards")} in the median with 64 shards, and ${figure("queryLatencyP50", "1 shard")} with 1.`,
    "No shard knows what the others have, so each one is asked.",
  ],
  source,
  claims: ["K7"],
  figures: { K7: ["shardsAskedEach", "queryLatencyP50", "queryLatencyP99"] },

  topology: {
    zones: Object.entries(machines).map(([name, count]) => ({ name, machines: count, clients: 2 })),
    // Everybody is as far from everybody.
    withinZone: paused,
    acrossZones: paused,
  },
  workload: load("customer"),
  faults: [],
  duration: seconds(2),
  settle: seconds(1),
  seeds: { first: 1, count: 50 },

  cases: [
    { name: "64 shards", system: cluster(64), expect: [holds(allServed), holds(asking(64))] },
    { name: "16 shards", system: cluster(16), expect: [holds(allServed), holds(asking(16))] },
    {
      name: "4 shards",
      system: cluster(4),
      expect: [holds(allServed), holds(asking(4)), holds(timesThatOfAll({ atMost: 0.9 }))],
    },
    {
      name: "1 shard",
      system: cluster(1),
      expect: [holds(allServed), holds(asking(1)), holds(timesThatOfAll({ atMost: 0.8 }))],
    },
    {
      name: "64 shards, by the shard key",
      system: cluster(64),
      workload: load(undefined),
      expect: [
        holds(allServed),
        holds(asking(1)),
        breaks(timesThatOfAll({ atLeast: 1 }), "its hash says which shard has the documents"),
      ],
    },
  ],
});
