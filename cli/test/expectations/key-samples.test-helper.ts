/** For each key of a scenario file, a value that should matter, and the keys that it needs beside it. */

import type { JsonObject } from "../../../scenarios/inputs/parsing.ts";

export const baseFile = {
  systems: "dynamodb",
  workload: { rate: "20/s", keys: 5 },
  duration: "1s",
  seed: 1,
};

const index = { name: "by-state", partitionKey: "state" };
const indexed = { "table.indexes": [index], "workload.attributes": "state=3" };
const queries = { ...indexed, "workload.requests": "put=1,query=1", "workload.index": "by-state" };
const sorted = { "workload.requests": "put=3,query=1", "workload.sortKeys": 4, "workload.keys": 1 };
const large = { "workload.itemBytes": "300KB", "workload.retries": false };
const writes = { ...large, "workload.writes": 1 };
const regions = { "table.regions": ["east", "west", "north"] };
const provisioned = { "table.wcu": 5, "table.rcu": 5 };
const throttled = { ...provisioned, "workload.itemBytes": "5KB" };
const crash = { faults: [{ at: "0.2s", crash: "leader", for: "0.3s" }] };
const closedLoop = { "workload.rate": undefined, "workload.thinkTime": "100ms" };
const tenant = { rate: "10/s", keys: 3 };
const twoCases = { cases: [{ name: "a" }, { name: "b", settings: { writeQuorum: 3 } }] };
const transactions = { "workload.requests": "transact-put" };
const cassandra = { systems: "cassandra" };

export const samples: Readonly<Record<string, readonly [value: unknown, needs?: JsonObject]>> = {
  systems: ["dynamo"],
  "table.file": ["table.json"],
  "table.name": ["orders"],
  "table.prefixKeys": [true, { ...cassandra, "table.name": "orders" }],
  "table.partitionKey": ["customerIdentifier", { "workload.valueBytes": 100 }],
  "table.sortKey": ["createdAt", { "workload.requests": "put=1,query=1" }],
  "table.indexes": [[index]],
  "table.stream": ["new-image"],
  "table.consumers": [[{ name: "audit", kind: "archive" }], { "table.stream": true }],
  "table.transactions": [true],
  "table.ttl": ["expires"],
  "table.regions": [["east", "west"]],
  "table.consistency": ["strong", regions],
  "table.witness": [
    "north",
    { "table.regions": ["east", "west", "north"], "table.consistency": "strong" },
  ],
  "table.partitions": [8],
  "table.wcu": [2, provisioned],
  "table.rcu": [1, provisioned],
  "table.onDemand": [true, { "table.file": "table.json" }],
  "table.updateTable": [
    "0.2s:on-demand",
    { ...provisioned, "settings.capacityUpdateDelay": "100ms" },
  ],
  "table.allRegions": [false, regions],
  "table.indexWcu": [1, { ...indexed, ...provisioned }],
  "table.indexRcu": [1, { ...queries, ...provisioned }],
  "table.indexWarmWcu": [9_000, indexed],
  "table.indexWarmRcu": [30_000, queries],
  "table.indexCoverage": [0.3, indexed],
  "table.projection": ["keys-only", indexed],
  "table.maxWcu": [2, writes],
  "table.maxRcu": [2, large],
  "table.warmWcu": [9_000],
  "table.warmRcu": [30_000],
  "table.stored": ["80GB"],
  "table.tableClass": ["standard-ia", provisioned],
  "table.pitr": ["on", provisioned],
  "table.start": ["in-service", throttled],
  "table.function": ["batch=2"],
  "topology.zones": [["x", "y", "z"]],
  "topology.regions": [["east", "west"]],
  "topology.dataCenters": [["east", "west"], { ...cassandra, "topology.roundTrip": "20ms" }],
  "topology.roundTrip": ["9ms"],
  "topology.roundTripInZone": ["2ms"],
  "topology.p99Ratio": [1],
  "topology.bandwidth": ["1MB/s"],
  "topology.replicationFactor": [2, cassandra],
  "topology.leader": ["c", { "topology.placement": "fixed" }],
  "topology.clientFailover": [
    { afterFailures: 1 },
    { ...regions, faults: [{ at: "0.1s", outage: "east" }], "client.timeout": "100ms" },
  ],
  "topology.warmStart": [false],
  "topology.timerPhases": ["fixed"],
  "topology.placement": ["fixed"],
  "topology.routers": [2],
  "topology.coldRouters": [true],
  "topology.transport": ["datagrams", crash],
  faults: [crash.faults],
  "randomFaults.intensity": [40, { "randomFaults.intensity": 10 }],
  "randomFaults.kinds": [["pause"], { "randomFaults.intensity": 20 }],
  requireFaultEffects: [
    false,
    {
      faults: [...crash.faults, { at: "0.3s", crash: "leader", for: "0.1s" }].map((it) => ({
        ...it,
        crash: "storage-a",
      })),
      expect: { metrics: { requests: { min: 1 } } },
    },
  ],
  failureRates: [{ crash: { perYear: 2, repair: "30min" } }],
  "workload.rate": ["30/s"],
  "workload.requests": ["add-one"],
  "workload.writes": [0.9],
  "workload.itemBytes": ["3KB"],
  "workload.keys": [9],
  "workload.items": [2],
  "workload.shards": [4],
  "workload.sortKeys": [3],
  "workload.attributes": ["state=9", indexed],
  "workload.condition": ["state", indexed],
  "workload.sets": ["state", { ...indexed, "workload.requests": "add-one" }],
  "workload.oldItem": [
    true,
    {
      "workload.requests": "add-one-if-unchanged",
      "workload.keys": 1,
      "workload.rate": "200/s",
    },
  ],
  "workload.batch": [3],
  "workload.index": ["by-state", { ...indexed, "workload.requests": "put=1,query=1" }],
  "workload.filter": ["state", { ...indexed, "workload.requests": "put=1,scan=1" }],
  "workload.limit": [1, sorted],
  "workload.segments": [3, { "workload.requests": "put=1,scan=1" }],
  "workload.reads": ["strong"],
  "workload.clients": [12],
  "workload.length": ["2s", { duration: undefined, "workload.length": "1s" }],
  "workload.workers": [2, { ...closedLoop, "workload.workers": 1 }],
  "workload.thinkTime": ["50ms", { ...closedLoop, "workload.workers": 1 }],
  "workload.retries": [false, throttled],
  "workload.strongReads": ["50%"],
  "workload.writeLevel": ["ALL", cassandra],
  "workload.valueBytes": [5_000],
  "workload.hotKey": ["celebrity", { "workload.keys": "hot:0.9:30" }],
  "workload.newestFirst": [true, { ...sorted, "workload.limit": 1 }],
  "workload.readBack": [{ after: "5ms" }],
  "workload.transactions": [{ items: 4 }, transactions],
  "workload.isolation": [
    "serializable",
    {
      systems: "postgres",
      "workload.requests": "interactive-transaction",
    },
  ],
  tenants: [{ one: tenant, two: tenant }, { workload: undefined }],
  phases: [
    { one: { ...tenant, until: "1s" }, two: { ...tenant, until: "2s" } },
    { workload: undefined, duration: undefined, phases: { one: { ...tenant, until: "1s" } } },
  ],
  "ending.drain": ["0s", throttled],
  "ending.settle": ["40s"],
  "ending.read": [
    "popular",
    { "workload.keys": 100_000, "workload.items": 0, "ending.read": "written" },
  ],
  duration: ["2s"],
  "settings.writeQuorum": [3],
  "client.timeout": ["1ms"],
  expect: [{ maxOutage: "5s" }],
  cases: [twoCases.cases],
  seed: [2],
  seeds: [2, { seed: undefined, seeds: 1 }],
  vary: [{ "workload.rate": ["10/s", "30/s"] }],
  controls: [{ load: { set: "workload.rate", values: ["30/s"] } }],
  question: ["Is this question shown?"],
  answer: ["The table served {requests}."],
  headline: ["b", twoCases],
  metrics: [["writeLatencyP50"], twoCases],
  labels: [{ writeLatencyP50: "typical write" }, { ...twoCases, metrics: "writeLatencyP50" }],
  demonstration: [true],
  source: ["a runbook"],
  picture: ["metrics", twoCases],
  $schema: ["scenario.schema.json"],
};

const onlyPrices = "it changes only the bill";
const onlyPresents = "it changes how the result is shown";

/** The keys that rightly change neither the run nor its expectations. */
export const withoutEffect: Readonly<Record<string, string>> = {
  question: onlyPresents,
  answer: onlyPresents,
  headline: onlyPresents,
  metrics: onlyPresents,
  labels: onlyPresents,
  source: onlyPresents,
  picture: onlyPresents,
  controls: "it names values for --set, and the file runs with its own",
  "table.tableClass": onlyPrices,
  "table.pitr": onlyPrices,
  $schema: "only an editor reads it",
};
