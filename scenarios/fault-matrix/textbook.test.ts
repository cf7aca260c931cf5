import test from "ava";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { runFaultMatrix } from "./run-matrix.ts";

const none = /^no effect/;
const stops = /^(\d+ writes? lost; )?unavailable( for writes[^;]*)? until the fault ends(;|$)/;
const stopsAll =
  /^(\d+ writes? lost; )?unavailable( for writes| for reads in [^;]* and all writes)? until the fault ends(;|$)/;
const stopsNoOthers = "($|;(?!.*(unavailable|not served)[^;]* until the fault ends))";
const stopsWrites = new RegExp(`^unavailable for writes until the fault ends${stopsNoOthers}`);
const continues = /^(?!.*(unavailable[^;]* until the fault ends|too few))/;
const keepsWrites = /^(?!.*lost)/;
const stopsOnly = (place: string) =>
  new RegExp(`^unavailable (for writes )?in (zone )?${place} until the fault ends${stopsNoOthers}`);

/** The answers come from each system's paper or manual. Every row that matches must have the summary. */
const deployments: Record<
  string,
  [file: string, faults: "each" | "pairs", ...answers: [RegExp, RegExp][]]
> = {
  "DynamoDB with a GSI": [
    `systems: [dynamodb]
table: { partitions: 1, wcu: 100, rcu: 100, indexes: [{ name: by-state, partitionKey: state }] }
workload: { attributes: { state: 3 }, items: 0, writes: 100% }`,
    "pairs",
    [/^(crash|pause|isolation|outage) of (zone )?\S+$/, continues],
    [/^network partition of zone b$/, stopsOnly("b")],
    [/^crash of storage-a-1$/, /^writes unavailable for [12]\.\d+\ss(?!.*reads unavailable)/],
    [/^crash of storage-b-1$/, none],
    [/^crash of storage-c-1$/, /^GSI by-state lagged by up to \d\./],
    [/^crash of \S+ and crash/, stopsAll],
    [/^crash of \S+, then crash/, continues],
    [/./, keepsWrites],
  ],
  "MongoDB with three members": [
    "systems: [mongodb:majority]",
    "pairs",
    [/^crash of storage-a-1$/, /^writes .*unavailable for [1-3]\d\./],
    [/^(crash of storage-[bc]-1|broken link [^,]+)$/, continues],
    [/^network partition of zone b$/, stopsOnly("b")],
    [/^crash .* crash/, stopsAll],
    [/./, keepsWrites],
  ],
  "MongoDB with an arbiter": [
    "systems: [mongodb:majority]\ntopology: { zones: { a: 1, b: 1, c: { arbiter: true, clients: 0 } } }",
    "each",
    [/^crash of storage-[ab]/, stopsAll],
    [/^crash of storage-c/, none],
    [/^broken link/, stopsAll],
    [/./, keepsWrites],
  ],
  "Patroni in two sites": [
    `systems: [postgres]
topology: { dataCenters: { east: 1, west: 1 }, roundTrip: 20ms }
settings: { synchronous_mode: "off" }`,
    "pairs",
    [/^outage of east$/, stopsAll],
    [/^(outage of west|crash of (storage-west-1|lock\S+))$/, none],
    [
      /^crash of storage-east-1$/,
      /^slow until the fault ends \([^)]*\) in (zones? )?east;.*writes unavailable for [23]\d\./,
    ],
    [/^crash of lock.* crash of lock/, stopsAll],
    [/^broken link.* crash of storage-east-1$/, /^\d+ writes? lost/],
  ],
  "Cassandra with three replicas": [
    "systems: [cassandra:QUORUM]\nsettings: { clockError: 0s }",
    "pairs",
    [/^((crash|outage) of (zone )?\S+|broken link [^,]+)$/, continues],
    [/^network partition of zone b$/, stopsOnly("b")],
    [/^crash .* crash/, stopsAll],
    [/^(?!.+ crash)/, keepsWrites],
  ],
  "Cassandra with two replicas": [
    "systems: [cassandra:QUORUM]\ntopology: { replicationFactor: 2 }\nsettings: { clockError: 0s }",
    "pairs",
    [/^crash of \S+$/, /^[5-8]\d\s% of requests not served until the fault ends(;|$)/],
    [/^crash .* crash/, stopsAll],
    [/^crash of storage-a-1 and crash of storage-b-1/, /^\d+ writes? lost/],
  ],
  "a global table": [
    "systems: [dynamodb]\ntable: { regions: [us-east-1, eu-west-1], wcu: 200, rcu: 200 }\nworkload: { items: 0 }",
    "each",
    [/^(crash|pause|isolation) of|^outage of .*-[abc]$/, continues],
    [
      /^outage of us-east-1$/,
      /^(?!.*(eu-west-1|(reads|writes) unavailable|until the fault ends|served|waited)).*replica in us-east-1 lagged by up to 2\d/,
    ],
    [/^network partition between/, /^(?!.*unavailable).*replica in eu-west-1 lagged by up to 2\d/],
    [/./, keepsWrites],
  ],
  "a strongly consistent global table": [
    "systems: [dynamodb]\ntable: { regions: [us-east-1, us-east-2, us-west-2], consistency: strong, wcu: 200, rcu: 200 }\nworkload: { items: 0, reads: strong, rate: 40/s }",
    "each",
    [/^outage of/, continues],
    [/^(crash|pause|isolation) of/, continues],
    [/^network partition of us-west-2$/, stopsOnly("us-west-2")],
    [/./, /^(?!.*(lost|stale by [^;]* for reads))/],
  ],
  "MongoDB with five members in three sites": [
    "systems: [mongodb:majority]\ntopology: { dataCenters: { east: 2, west: 2, north: 1 }, roundTrip: 20ms }",
    "pairs",
    [/^outage of \S+$/, continues],
    [/^outage of east$/, /writes .*unavailable for [1-3]\d\./],
    [/^crash .* crash/, continues],
    [/^outage of (east|west), then/, stopsAll],
    [/^outage of north, then/, continues],
    [/./, keepsWrites],
  ],
  "Cassandra with EACH_QUORUM writes in two data centers": [
    "systems: [cassandra:EACH_QUORUM+LOCAL_QUORUM]\ntopology: { dataCenters: { east: 3, west: 3 }, roundTrip: 40ms }\nsettings: { clockError: 0s }",
    "each",
    [/^crash of/, continues],
    [/^outage of/, stopsWrites],
    [/^network partition/, stopsWrites],
    [/./, keepsWrites],
  ],
  "Patroni in strict synchronous mode with one standby": [
    `systems: [postgres]
topology: { zones: { a: 1, b: 1, c: { nodes: 0, clients: 0, voter: true } } }
settings: { synchronous_mode: "on", synchronous_mode_strict: true }`,
    "each",
    [/^crash of storage-b-1/, stopsWrites],
    [/^crash of storage-a-1/, stopsAll],
    [/^broken link/, stops],
    [/^(crash of lock|outage of zone c)/, none],
    [/./, keepsWrites],
  ],
};

for (const [name, [file, faults, ...answers]] of Object.entries(deployments))
  test(`the fault matrix has the textbook answers for ${name} [slow]`, async (t) => {
    const { cells, verdict, sentence } = await runFaultMatrix(await parseScenario(file), {
      faults,
    });
    const misses = answers.flatMap(([rows, expected]) => {
      const matching = cells.filter(({ row }) => rows.test(row));
      if (matching.length === 0) return `no row matches ${rows}`;
      return matching.flatMap(({ row, summary }) =>
        expected.test(summary) ? [] : `${row}: ${summary}`,
      );
    });
    t.deepEqual(misses, []);
    t.is(verdict, "holds", sentence);
  });
