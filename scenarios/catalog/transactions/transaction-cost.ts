import { within } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { holds, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";

const source = "Idziorek et al., USENIX ATC '23, §5.3 (Fig. 7, Fig. 8)";

const relaxed = "Idziorek et al., USENIX ATC '23, §4";

const table = { name: "orders", capacity: { mode: "on-demand" }, partitions: 6 } as const;

/** Nobody is in anybody's way: 80 requests a second over 100,000 items. */
const load = (mix: Partial<Mix>, token = true) =>
  openLoop({
    arrivals: poisson({ perSecond: 80 }),
    mix,
    reads: "strong",
    keys: uniformKeys({ keys: 100_000 }),
    table: "orders",
    transactions: { items: 1, token },
  });

const system = (changes: Partial<FleetOptions> = {}) =>
  fleet({ tables: [table], transactions: true, ...changes });

/** Entry in the ledger, prepare, decision, commit: four writes to a quorum, one after the other. */
const fourWrites = within(
  "transactWriteToWrite",
  { atLeast: 3.5, atMost: 4.5 },
  "A write transaction of one item takes about four times as long as a put.",
  source,
);
/** Two rounds, and the way to the coordinator; client and router meet once. */
const twoReads = within(
  "transactGetToGet",
  { atLeast: 1.7, atMost: 2 },
  "A read transaction of one item takes slightly less than two strong reads.",
  source,
);

/**
 * What the rounds cost: both are relaxations that the paper describes, without saying whether they are in
 * use. What is left above a single request is the way to the coordinator.
 */
const oneWrite = within(
  "transactWriteToWrite",
  { atMost: 1.4 },
  "Where one leader can do all of it at once, a write transaction takes little longer than a put.",
  relaxed,
);
const oneRead = within(
  "transactGetToGet",
  { atMost: 1.4 },
  "Where items remember who has read them, a read transaction takes little longer than a get.",
  relaxed,
);

export default scenario({
  name: "transaction-cost",
  topic: "transactions",
  question: "How much longer does a transaction of one item take than a put or a get of it?",
  answer: ({ figure }) => [
    `A write takes ${figure("transactWriteToWrite", "writes")} times as long as a put, and a read ${figure("transactGetToGet", "reads")} times as long as a get.`,
    "One is four writes, one after the other, and the other one two rounds of reads.",
  ],
  source,
  claims: ["T2"],
  figures: {
    T2: [
      "transactWriteToWrite",
      "transactWriteLatencyP50",
      "writeLatencyP50",
      "transactGetToGet",
      "transactGetLatencyP50",
      "strongReadLatencyP50",
    ],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(8),
  settle: seconds(3),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "writes",
      system: system(),
      workload: load({ put: 0.5, transactWrite: 0.5 }),
      expect: [holds(allServed), holds(fourWrites)],
    },
    {
      name: "reads",
      system: system(),
      workload: load({ get: 0.45, transactGet: 0.45, put: 0.1 }),
      expect: [holds(allServed), holds(twoReads)],
    },
    {
      name: "writes in one round",
      system: system({ onePartitionAtOnce: true }),
      workload: load({ put: 0.5, transactWrite: 0.5 }, false),
      expect: [holds(allServed), holds(oneWrite)],
    },
    {
      name: "reads in one round",
      system: system({ readsInOneRound: true }),
      workload: load({ get: 0.45, transactGet: 0.45, put: 0.1 }),
      expect: [holds(allServed), holds(oneRead)],
    },
  ],
});
