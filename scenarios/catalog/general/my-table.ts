import { replicasConverge } from "../../../properties/dynamodb/finals/replicas-converge.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { computeKeyAndValueSizes } from "../../../sim/client/workload/value-size.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { minutes, seconds } from "../../../sim/kernel/time.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { parseDynamoDbSettings } from "../../../sim/systems/dynamodb/settings.ts";
import { averageItemBytes, type DescribedTable } from "../../engine/described-table.ts";
import { about } from "../../engine/runner/answer.ts";
import { holds, reached, type Scenario, scenario } from "../../engine/scenario.ts";
import {
  buildItemAttributes,
  buildTableSpec,
  buildTableTopology,
  createRegionalTenants,
  createStreamConsumers,
  listIndexQueries,
  listTableChanges,
} from "../../inputs/tables/dynamodb-table.ts";
import { dynamodb, fleet } from "../../systems/dynamodb.ts";

const defaultWorkload = {
  arrivals: poisson({ perSecond: 200 }),
  writes: 0.3,
  reads: "eventual",
  keys: zipf({ keys: 10_000, exponent: 0.99 }),
  finds: true,
} as const;

const itemBytes = 1_000;

export const defaultTable: DescribedTable = {
  name: "my-table",
  partitionKey: "pk",
  capacity: { mode: "on-demand" },
  indexes: [],
};

export const pickQuotas = (changes: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(changes).filter(([name]) => /^(table|account)Quota$/.test(name)),
  );

function parseQuotas(changes: Readonly<Record<string, string>>) {
  const { tableQuota, accountQuota } = configure(
    parseDynamoDbSettings(configure(), pickQuotas(changes)),
  );
  return { tableQuota, accountQuota };
}

/**
 * Builds the scenario for a table that the user describes on the command line (see
 * `scenarios/inputs/`).
 */
function createScenario(
  overrides: Partial<DescribedTable>,
  changes: Readonly<Record<string, string>> = {},
): Scenario {
  const table = { ...defaultTable, ...overrides };
  const attributes = buildItemAttributes(table);
  const itemShape = {
    ...(table.sortKey === undefined ? {} : { sort: drawnSorts({ of: 10 }) }),
    ...(attributes.length === 0 ? {} : { attributes }),
  };
  const { table: name, ...topology } = buildTableTopology(table);
  // Writes to a table with multi-Region strong consistency wait for another Region, so they need
  // longer timeouts.
  const timeouts = table.strong === undefined ? {} : crossRegionTimeouts;
  const workload = {
    ...openLoop({
      ...defaultWorkload,
      ...itemShape,
      ...computeKeyAndValueSizes(averageItemBytes(table) ?? itemBytes, itemShape),
      table: name,
    }),
    ...(table.indexes.length > 0 && { indexes: listIndexQueries(table) }),
  };
  const tenants = createRegionalTenants(table, workload);
  const isOnDemand = table.capacity.mode === "on-demand";
  return scenario({
    name: "my-table",
    topic: "any",
    question: "Can my table handle my workload, and what does it cost?",
    answer: {
      result: [
        about(({ figure }) => `The table served ${figure("requestsServed")} of requests.`),
        ...(isOnDemand
          ? [
              about(
                ({ figure }) =>
                  `One million requests cost ${figure("onDemandCostPerMillion")} in on-demand mode.`,
              ),
            ]
          : []),
      ],
      cause: [
        about(
          "Each request consumes capacity according to its item size. Only traffic above a throughput limit is throttled.",
        ),
      ],
    },
    lead: { picture: "throttling" },
    source: "DynamoDB's developer guide, throughput capacity; DynamoDB's paper (ATC '22), §4",
    claims: [],
    figures: {
      "–": ["requestsServed", "writeLatencyP99", ...(isOnDemand ? ["onDemandCostPerMillion"] : [])],
    },

    topology,
    client: { sockets: 50, ...(table.strong === undefined ? {} : { timeout: seconds(3) }) },
    ...(tenants.length === 0 ? { workload } : { tenants: tenants }),
    faults: [],
    duration: seconds(10),
    settle: seconds(2),
    drain: minutes(5),
    readsBackWrites: true,
    seeds: { first: 1, count: 20 },

    cases: [
      {
        system: fleet({
          tables: [buildTableSpec(table)],
          changes: listTableChanges(table),
          consumers: createStreamConsumers(table),
          ...(table.transactions && { transactions: true }),
          ...timeouts,
          // The table is checked against the quotas here, before other settings are applied.
          ...parseQuotas(changes),
        }),
        expect: [
          holds(acknowledgedWritesSurvive),
          holds(replicasConverge),
          reached("write-acknowledged", 20),
        ],
      },
    ],
    // The case that `quorate compare` runs. It uses no table, because other databases have no table
    // capacity settings.
    compared: {
      system: dynamodb(),
      workload: openLoop({ ...defaultWorkload, ...computeKeyAndValueSizes(itemBytes, {}) }),
      expect: [holds(linearizable)],
    },
    // Rebuilds this scenario for a table that the user describes.
    about: createScenario,
  });
}

export default createScenario({});
