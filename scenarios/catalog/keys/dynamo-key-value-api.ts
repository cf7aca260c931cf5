import { within } from "../../../properties/checks/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const createWorkload = (mix: Partial<Mix>) =>
  openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix,
    reads: "strong",
    keys: uniformKeys({ keys: 50 }),
    table: "orders",
  });

const keyValueWorkload = createWorkload({ get: 0.5, put: 0.4, delete: 0.1 });
const fullApiWorkload = createWorkload({
  put: 0.2,
  conditionalPut: 0.2,
  update: 0.2,
  query: 0.2,
  transactWrite: 0.1,
  transactGet: 0.1,
});

const served = (
  bounds: { readonly atLeast: number } | { readonly atMost: number },
  source: string,
) =>
  within("requestsServed", bounds, "Only the operations that this store supports succeed.", source);

const onlyPutsServed = served({ atMost: 0.35 }, "SOSP '07, §2.3: a fifth are plain puts");

export default scenario({
  name: "dynamo-key-value-api",
  topic: "keys",
  question: "Which operations does DynamoDB support that the original Dynamo does not?",
  answer: {
    outcome: [
      about(
        ["Dynamo, all operations", "DynamoDB, all operations"],
        (original, service) =>
          `with conditions, counters, queries and transactions, Dynamo served ${original.figure("requestsServed")} of requests and DynamoDB ${service.figure("requestsServed")}`,
      ),
    ],
    result: [
      about("Dynamo, only get, put and delete", "Dynamo served every get, put and delete."),
      about(
        ["Dynamo, all operations", "DynamoDB, all operations"],
        "Only DynamoDB also supports conditional writes, counters, queries and transactions.",
      ),
    ],
    cause: [
      about(
        "Dynamo, all operations",
        "Dynamo stores opaque values and has no leader that could evaluate conditions or order writes.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["Dynamo, all operations", "DynamoDB, all operations"],
    metrics: ["requestsServed"],
  },
  source: "DeCandia et al., SOSP 2007, §2.3 and §4.1 (get and put); API reference of DynamoDB",
  claims: ["D4"],
  figures: { D4: ["requests", "requestsServed", "requestTypes"] },

  topology: threeZones({ clients: 2 }),
  faults: [],
  duration: seconds(6),
  settle: seconds(3),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Dynamo, only get, put and delete",
      system: dynamo(),
      workload: keyValueWorkload,
      expect: [holds(served({ atLeast: 1 }, "SOSP '07, §4.1"))],
    },
    {
      name: "Dynamo, all operations",
      system: dynamo(),
      workload: fullApiWorkload,
      expect: [holds(onlyPutsServed)],
    },
    {
      name: "DynamoDB, all operations",
      system: fleet({
        tables: [{ name: "orders", capacity: { mode: "on-demand" } }],
        transactions: true,
      }),
      workload: fullApiWorkload,
      expect: [
        holds(served({ atLeast: 0.95 }, "API reference; transactions may conflict")),
        breaks(
          onlyPutsServed,
          "DynamoDB also supports conditions, counters, queries and transactions",
        ),
      ],
    },
  ],
});
