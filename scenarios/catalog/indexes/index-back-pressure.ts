import { indexesConverge } from "../../../properties/dynamodb/finals/indexes-converge.ts";
import { refusedByName } from "../../../properties/dynamodb/histories/refused-by-name.ts";
import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import type { Capacity } from "../../../sim/systems/dynamodb/tables.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const source = "claim K5; developer guide, GSI throttling; AWS hands-on lab on GSI back pressure";

const provisioned = (write: number): Capacity => ({ mode: "provisioned", read: 100, write });

/** The table may write five times what is asked of it, its index 60 units a second. */
const system = (
  write: number,
  settings: Partial<Config> = {},
  [table, index]: readonly [Capacity, Capacity] = [provisioned(400), provisioned(write)],
) =>
  fleet({
    tables: [
      {
        name: "orders",
        capacity: table,
        partitions: 1,
        indexes: [
          {
            name: "by-customer",
            key: "customer",
            capacity: index,
            partitions: 1,
            projection: "keys-only",
          },
        ],
      },
    ],
    burstSeconds: 0,
    // A third of the buffer that is assumed of the real one, so that it is full within seconds.
    indexBacklogLeast: 300,
    ...settings,
  });

/**
 * 80 writes a second move two entries each: 160 units a second against 60, so that the queue gains
 * 100 a second and is full after 3 s of 8. From then on the table takes what the index does.
 */
const bounded = within(
  "indexBacklogMax",
  { atLeast: 300, atMost: 320 },
  "The queue fills up to its bound, and not beyond, but for writes under way.",
  source,
);
const refuses = within(
  "refusedByIndex",
  { atLeast: 50 },
  "The table refuses writes, though it has capacity, and names the index.",
  source,
);
const drained = within(
  "indexBacklogEnd",
  { atMost: 0 },
  "When the load is over the queue drains to nothing.",
  source,
);
const named = refusedByName({
  exception: "ProvisionedThroughputExceededException",
  write: "IndexWriteProvisionedThroughputExceeded",
  within: ms(50),
});

export default scenario({
  name: "index-back-pressure",
  topic: "indexes",
  question: "What becomes of writes to a table whose index may write less than they ask of it?",
  answer: ({ figure, counted }) => [
    `The table refuses ${counted("refusedByIndex", "write")} though it has capacity left; otherwise ${figure("indexBacklogMax", "no back-pressure")} entries would wait for the index.`,
    "The queue to the index has a bound, and who would exceed it is refused.",
  ],
  source,
  claims: ["K5"],
  figures: { K5: ["indexBacklogMax", "refusedByIndex", "indexBacklogEnd", "indexLagMax"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 80 }),
    writes: 1,
    keys: uniformKeys({ keys: 100 }),
    valueBytes: 200,
    table: "orders",
    attributes: [
      {
        name: "customer",
        values: prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 1_000_000 }) }),
      },
    ],
    retries: false,
  }),
  faults: [],
  duration: seconds(8),
  settle: seconds(18),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "an index too small",
      system: system(60),
      expect: [
        holds(bounded),
        holds(refuses),
        holds(named),
        holds(drained),
        holds(indexesConverge),
        reached("throttled-by-index", 50),
      ],
    },
    {
      name: "on demand, with a maximum",
      system: system(60, {}, [{ mode: "on-demand" }, { mode: "on-demand", maxWrite: 60 }]),
      expect: [
        holds(bounded),
        holds(refuses),
        holds(
          refusedByName({
            exception: "ThrottlingException",
            write: "IndexWriteMaxOnDemandThroughputExceeded",
            within: ms(50),
          }),
        ),
        holds(drained),
        holds(indexesConverge),
      ],
    },
    {
      name: "an index as large as the table",
      system: system(400),
      expect: [
        holds(
          within(
            "indexBacklogMax",
            { atMost: 60 },
            "The queue holds what is on its way, and no more.",
            source,
          ),
        ),
        breaks(refuses, "the index takes what the table does"),
        holds(indexesConverge),
      ],
    },
    {
      name: "no back-pressure",
      system: system(60, { indexBackPressure: false }),
      expect: [
        breaks(bounded, "whatever the index does not take waits, for as long as the load lasts"),
        breaks(refuses, "nobody is refused"),
        holds(indexesConverge),
      ],
    },
  ],
});
