import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { fleet } from "../../systems/dynamodb.ts";

const asking = (mix: Partial<Mix>) =>
  openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix,
    keys: uniformKeys({ keys: 50 }),
    table: "orders",
  });

const plain = asking({ get: 0.5, put: 0.4, delete: 0.1 });
const rich = asking({
  put: 0.2,
  conditionalPut: 0.2,
  update: 0.2,
  query: 0.2,
  transactWrite: 0.1,
  transactGet: 0.1,
});

const served = (bounds: { readonly atLeast: number } | { readonly atMost: number }, why: string) =>
  within("requestsServed", bounds, "Clients get what this store knows, and no more.", why);

const putsAlone = served({ atMost: 0.35 }, "SOSP '07, §2.3: a fifth are plain puts");

export default scenario({
  name: "dynamo-key-value-api",
  topic: "keys",
  question: "Which requests does Dynamo know, and which of them only DynamoDB?",
  answer: ({ figure }) => [
    `Dynamo knows get, put and delete; of a load with conditions, counters, queries and transactions it serves ${figure("requestsServed", "conditions, counters, queries, transactions")}, and DynamoDB ${figure("requestsServed", "the same")}.`,
    "Dynamo's machines take any value for any key, and have nobody who could compare or order them.",
  ],
  source: "DeCandia et al., SOSP 2007, §2.3 and §4.1 (get and put); API reference of DynamoDB",
  claims: ["D4"],
  figures: { D4: ["requests", "requestsServed", "callsThatExist"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(6),
  settle: seconds(3),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "get, put, delete",
      system: dynamo(),
      workload: plain,
      expect: [holds(served({ atLeast: 1 }, "SOSP '07, §4.1"))],
    },
    {
      name: "conditions, counters, queries, transactions",
      system: dynamo(),
      workload: rich,
      expect: [holds(putsAlone)],
    },
    {
      name: "the same",
      system: fleet({
        tables: [{ name: "orders", capacity: { mode: "on-demand" } }],
        transactions: true,
      }),
      workload: rich,
      expect: [
        holds(served({ atLeast: 0.95 }, "API reference; transactions may meet")),
        breaks(putsAlone, "DynamoDB knows conditions, counters, queries and transactions too"),
      ],
    },
  ],
});
