import { replicasConverge } from "../../../properties/dynamodb/finals/replicas-converge.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { sizesFor } from "../../../sim/client/workload/value-size.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { patientOverRegions } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import { holds, reached, type Scenario, scenario } from "../../engine/scenario.ts";
import {
  askersOf,
  attributesOf,
  changesOf,
  placesOf,
  readersOf,
  tableSpecOf,
} from "../../inputs/tables/dynamodb-table.ts";
import { dynamodb, fleet } from "../../systems/dynamodb.ts";

const load = {
  arrivals: poisson({ perSecond: 200 }),
  writes: 0.3,
  reads: "eventual",
  keys: zipf({ keys: 10_000, exponent: 0.99 }),
  finds: true,
} as const;

const itemBytes = 1_000;

const usual: DescribedTable = {
  name: "my-table",
  partitionKey: "pk",
  capacity: { mode: "on-demand" },
  indexes: [],
};

/** A table and a load that are told on the command line: see `scenarios/inputs/`. */
function about(described: Partial<DescribedTable>): Scenario {
  const table = { ...usual, ...described };
  const attributes = attributesOf(table);
  const items = {
    ...(table.sortKey === undefined ? {} : { sort: drawnSorts({ of: 10 }) }),
    ...(attributes.length === 0 ? {} : { attributes }),
  };
  const { table: name, ...topology } = placesOf(table);
  // Writes of a table that is strong over Regions wait for another one.
  const patient = table.strong === undefined ? {} : patientOverRegions;
  const workload = openLoop({ ...load, ...items, ...sizesFor(itemBytes, items), table: name });
  const askers = askersOf(table, workload);
  return scenario({
    name: "my-table",
    topic: "any",
    question: "Does my table carry my load, and what does it cost?",
    answer: ({ figure }) => [
      `Of its requests ${figure("requestsServed")} are served, and a million cost ${figure("onDemandCostPerMillion")} on demand.`,
      "Its load stays below its limits.",
    ],
    source: "DynamoDB's developer guide, throughput capacity; DynamoDB's paper (ATC '22), §4",
    claims: [],
    figures: { "–": ["requestsServed", "writeLatencyP99", "onDemandCostPerMillion"] },

    topology,
    client: { sockets: 50, ...(table.strong === undefined ? {} : { timeout: seconds(3) }) },
    ...(askers.length === 0 ? { workload } : { tenants: askers }),
    faults: [],
    duration: seconds(10),
    settle: seconds(2),
    seeds: { first: 1, count: 20 },

    cases: [
      {
        system: fleet({
          tables: [tableSpecOf(table)],
          changes: changesOf(table),
          consumers: readersOf(table),
          ...(table.transactions && { transactions: true }),
          ...patient,
        }),
        expect: [
          holds(acknowledgedWritesSurvive),
          holds(replicasConverge),
          reached("write-acknowledged", 20),
        ],
      },
    ],
    // Other databases have no tables with a capacity.
    compared: {
      system: dynamodb(),
      workload: openLoop({ ...load, ...sizesFor(itemBytes, {}) }),
      expect: [holds(linearizable)],
    },
    about,
  });
}

export default about({});
