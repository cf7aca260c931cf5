/** What the schema cannot say: which keys depend on others, and which deserve more draws. */

import { requestKinds } from "../../../scenarios/inputs/workload/request-kinds.ts";
import type { Draw } from "./draw.test-helper.ts";
import {
  type FileData,
  getRequests,
  hasGsi,
  hasOnlySystems,
  hasReads,
  hasRequest,
  hasSystem,
  isProvisioned,
  listRegions,
  listRequests,
  listSites,
  listSystems,
  relationalNames,
} from "./file-data.test-helper.ts";
import { drawClient, drawSettings, drawSites, drawSystems } from "./systems.test-helper.ts";
import { drawTimeline } from "./timeline.test-helper.ts";

/** `file` has the keys drawn so far, and `parent` is the mapping that gets the key. */
interface KeyRule {
  when?(file: FileData, parent: FileData): unknown;
  readonly chance?: number | ((file: FileData, parent: FileData) => number);
  value?(draw: Draw, file: FileData, parent: FileData): unknown;
}

export type KeyRules = Readonly<Record<string, KeyRule>>;

export const oneOf =
  (...values: readonly unknown[]) =>
  (draw: Draw) =>
    draw.pick(values);

export const forKeys = (prefix: string, keys: string, rule: KeyRule) =>
  Object.fromEntries(keys.split(" ").map((key) => [`${prefix}.${key}`, rule]));

const regions = ["us-east-1", "us-west-2", "us-east-2"];
const hasDynamoDb = (file: FileData) => hasSystem(file, "dynamodb");
const isOnDemand = (file: FileData) => hasDynamoDb(file) && !isProvisioned(file);
const isStrongGlobal = (file: FileData) => file.table?.consistency === "strong";
const hasLsi = ({ table }: FileData) => table.indexes?.some((it: FileData) => !it.partitionKey);
const hasRanges = (file: FileData) => hasSystem(file, "dynamodb", "mongodb", ...relationalNames);
const hasAttribute = (file: FileData) => hasDynamoDb(file) && file.workload.attributes;
const hasPartialStream = ({ table }: FileData) => /^(keys-only|new-image|old)/.test(table?.stream);

const isOneRegion = (file: FileData) => listRegions(file).length === 0;
const hasNoSites = (file: FileData) => isOneRegion(file) && !file.topology.zones;

const tableRules: Record<string, KeyRule> = {
  table: {
    when: (file) => !hasSystem(file, "dynamodb-partition"),
    chance: (file) => (hasDynamoDb(file) ? 0.8 : 0.4),
  },
  // A generated file stands alone. The readers of table files have their own tests.
  "table.file": { chance: 0 },
  "table.name": { value: oneOf("Orders") },
  "table.prefixKeys": { when: (file) => !hasOnlySystems(file, "dynamodb"), value: () => true },
  "table.partitionKey": { value: oneOf("id") },
  "table.sortKey": { chance: 0.25, value: oneOf("day") },
  "table.indexes": { chance: (file) => (hasDynamoDb(file) ? 0.4 : 0.8) },
  "table.stream": { chance: 0.15 },
  "table.ttl": { value: oneOf("until") },
  "table.regions": {
    when: (file, { consumers }) => hasDynamoDb(file) && !hasPartialStream(file) && !consumers,
    chance: 0.33,
    value: oneOf(regions, regions, regions.slice(0, 2)),
  },
  "table.consistency": {
    when: (file, { regions, ttl, transactions }) =>
      regions?.length === 3 && !ttl && !transactions && !hasLsi(file),
    chance: 0.8,
    value: oneOf("strong"),
  },
  "table.witness": { when: isStrongGlobal, chance: 0.6, value: oneOf(...regions.slice(1)) },
  "table.allRegions": { when: (_, table) => table.regions, value: oneOf(false) },
  "table.wcu": {
    when: (file) => hasDynamoDb(file) && !hasIndexKey(file, /^max/),
    chance: (file) => (hasIndexKey(file, /^[wr]cu$/) ? 1 : 0.6),
  },
  "table.rcu": { when: isProvisioned, chance: 0.4 },
  "table.onDemand": { when: isOnDemand },
  "table.updateTable": { when: isProvisioned },
  "table.function": { when: (_, table) => !table.regions && !table.consumers },
  "table.consumers": {
    when: (file, table) => hasDynamoDb(file) && table.stream && !table.regions,
    chance: 0.6,
    value: drawConsumers,
  },
  "table.transactions": { when: hasDynamoDb, chance: 0.04 },
  "table.indexCoverage": { when: (file) => hasGsi(file) && !hasIndexKey(file, /coverage/) },
  "table.projection": { when: (file) => hasGsi(file) && !hasIndexKey(file, /projection/) },
  ...forKeys("table", "partitions start tableClass pitr", { when: hasDynamoDb }),
  ...forKeys("table", "warmWcu warmRcu", { when: hasDynamoDb, chance: 0.05 }),
  ...forKeys("table", "maxWcu maxRcu", {
    when: (file, table) => isOnDemand(file) && !table.onDemand,
  }),
  ...forKeys("table", "indexWcu indexRcu indexWarmWcu indexWarmRcu", {
    when: (file) => hasGsi(file) && isProvisioned(file) && !hasIndexKey(file, /cu$/),
    chance: 0.25,
  }),
};

function drawConsumers(draw: Draw, file: FileData): readonly FileData[] {
  const kinds = ["archive", "broadcast", ...(hasPartialStream(file) ? [] : ["aggregate", "copy"])];
  const functions = [
    { idempotent: false },
    { only: "insert+modify" },
    { timeout: "3s" },
    { "fails-during": "1s..3s", "max-age": "60s" },
    { "fails-during": "1s..3s", retries: 0 },
  ];
  const batches = [
    { batch: 5 },
    { batch: 2, parallel: 3, window: "1s" },
    { "fails-during": "1s..5s", retries: 1, bisect: true },
  ];
  return ["mail", "lake", "totals"].slice(0, draw.integer(0, 3)).map((name) => {
    const via = draw.chance(0.5) && draw.pick(["direct", "kinesis", "eventbridge", "sns", "fifo"]);
    const hasBatches = via !== "eventbridge" && via !== "sns";
    return {
      name,
      kind: draw.pick(kinds),
      ...(draw.chance(0.3) && { zone: "b" }),
      ...(via && { via }),
      ...(draw.chance(0.7) && {
        function: draw.pick([...functions, ...(hasBatches ? batches : [])]),
      }),
    };
  });
}

const hasIndexKey = ({ table }: FileData, pattern: RegExp): boolean =>
  table.indexes?.flatMap(Object.keys).some((key: string) => pattern.test(key)) === true;

const isFirstIndex = ({ table }: FileData, index: FileData) => table.indexes[0] === index;
const isDynamoDbGsi = (file: FileData, index: FileData) => hasDynamoDb(file) && index.partitionKey;

/** The first index is the GSI by-state, which the examples of the workload options refer to. */
const indexRules: Record<string, KeyRule> = {
  "table.indexes.name": {
    chance: 1,
    value: (_, file, index) => (isFirstIndex(file, index) ? "by-state" : "second"),
  },
  "table.indexes.partitionKey": {
    when: (file, index) => isFirstIndex(file, index) || !file.table.sortKey,
    chance: 1,
    value: (_, file, index) => (isFirstIndex(file, index) ? "state" : "shop"),
  },
  "table.indexes.sortKey": {
    chance: (_, index) => (index.partitionKey ? 0.2 : 1),
    value: oneOf("total"),
  },
  "table.indexes.projection": { chance: 0.3, value: oneOf("keys-only", ["note"]) },
  ...forKeys("table.indexes", "partitions wcu rcu warmWcu warmRcu", {
    when: isDynamoDbGsi,
    chance: 0.08,
  }),
  ...forKeys("table.indexes", "maxWcu maxRcu", {
    when: (file, index) =>
      isDynamoDbGsi(file, index) && file.table.indexes.length === 1 && !index.wcu && !index.rcu,
  }),
};

const topologyRules: Record<string, KeyRule> = {
  topology: { chance: 0.5 },
  // The oracles expect a cluster that is healthy until its first fault.
  "topology.warmStart": { value: () => true },
  "topology.zones": {
    when: hasNoSites,
    chance: 0.5,
    value: (draw, file) => drawSites(draw, file, ["a", "b", "c"], false),
  },
  ...forKeys("topology", "regions dataCenters", {
    when: (file) =>
      hasNoSites(file) &&
      !file.table?.function &&
      !hasPartialStream(file) &&
      !hasSystem(file, "dynamodb-partition"),
    chance: (file) => (hasDynamoDb(file) ? 0.15 : 0.4),
    value: (draw, file) =>
      drawSites(draw, file, ["east", "west", "north"].slice(0, draw.integer(2, 3)), true),
  }),
  "topology.roundTrip": {
    chance: (_, { dataCenters }) => (dataCenters ? 1 : 0.2),
    value: (draw, file) => draw.pick(listRegions(file).length > 0 ? ["20ms", "140ms"] : ["3ms"]),
  },
  // The oracles expect a network that is fast compared with the timeouts.
  "topology.roundTripInZone": { when: isOneRegion, value: oneOf("0.1ms", "0.6ms") },
  "topology.p99Ratio": { when: isOneRegion, value: oneOf(1, 3) },
  "topology.bandwidth": { when: isOneRegion, value: oneOf("100MB/s", "unlimited") },
  "topology.replicationFactor": {
    when: (file) => hasOnlySystems(file, "cassandra", "dynamo") && listRegions(file).length === 0,
    chance: 0.3,
    value: oneOf(2, 3),
  },
  ...forKeys("topology", "routers coldRouters", { when: hasDynamoDb, chance: 0.06 }),
  "topology.clientFailover": {
    when: (file) => hasOnlySystems(file, "dynamodb") && listRegions(file).length > 0,
    chance: 0.3,
    value: oneOf({ afterFailures: 1 }, { afterFailures: 3, failBackAfter: "3s" }),
  },
  "topology.leader": {
    when: (file) => !hasOnlySystems(file, "cassandra", "dynamo"),
    value: (_, file) => listSites(file)[1],
  },
};

function drawRequests(draw: Draw, file: FileData): FileData {
  const hasTransactions =
    !hasOnlySystems(file, "dynamo", "dynamodb-partition") && !isStrongGlobal(file);
  const hasIndex = hasGsi(file) && !hasOnlySystems(file, "dynamo");
  const supported = requestKinds.filter((kind) =>
    /query|scan/.test(kind) ? hasRanges(file) : hasTransactions || !kind.startsWith("transact"),
  );
  const kinds = new Set(draw.pickSome(supported, 1, 3));
  if (draw.chance(0.4)) kinds.add("get");
  if (hasIndex && draw.chance(0.6)) kinds.add("query").add("put");
  if (hasSystem(file, "cassandra") && kinds.has("add-one"))
    for (const kind of ["read-then-put", "add-one-if-unchanged"]) kinds.delete(kind);
  if (kinds.has("transact-put")) kinds.delete("transact-add-one");
  return Object.fromEntries([...kinds].map((kind) => [kind, draw.integer(1, 3)]));
}

const followsWorkloadLevel = (file: FileData) =>
  hasRequest(file, getRequests) && listSystems(file).every((it) => !it.includes(":"));

const workloadRules: Record<string, KeyRule> = {
  workload: { chance: 1 },
  // The defaults of these two make a run many times slower.
  ...forKeys("workload", "rate keys", { chance: 1 }),
  "workload.requests": { chance: (file) => (hasGsi(file) ? 0.85 : 0.55), value: drawRequests },
  "workload.writes": { when: (_, { requests }) => !requests, chance: 0.5 },
  ...forKeys("workload", "itemBytes items", { chance: 0.25 }),
  "workload.sortKeys": {
    when: (file) => hasRanges(file) && (!file.table || file.table.sortKey),
    chance: (file) => (file.table ? 0.6 : 0.1),
  },
  "workload.attributes": {
    when: (file) => hasGsi(file) || file.table?.ttl,
    chance: 0.9,
    value: (draw, file) => ({
      ...(hasGsi(file) && { state: draw.pick([3, "zipf:0.99:10"]) }),
      ...(file.table.ttl && { until: "2s" }),
    }),
  },
  "workload.condition": {
    when: (file) => hasAttribute(file)?.state && hasRequest(file, /^(put|add-one|delete)/),
  },
  "workload.sets": {
    when: (file) => hasAttribute(file)?.state && hasRequest(file, /^(add-one|put(?!-if-absent))/),
    chance: 0.5,
  },
  "workload.oldItem": {
    when: (file) => hasDynamoDb(file) && hasRequest(file, /unchanged/),
    chance: 0.3,
  },
  "workload.batch": {
    when: (file, { condition }) =>
      hasDynamoDb(file) &&
      !condition &&
      listRequests(file).every((kind) => /^(get|put|delete)$/.test(kind)),
  },
  "workload.index": {
    when: (file) =>
      hasGsi(file) &&
      hasRequest(file, /query|scan/) &&
      (hasDynamoDb(file) || !hasRequest(file, /scan/)),
    chance: (file) => (hasRanges(file) ? 0.85 : 1),
    value: (draw, file) =>
      hasDynamoDb(file) ? draw.pick<FileData>(file.table.indexes).name : "by-state",
  },
  "workload.filter": {
    when: (file) => hasAttribute(file)?.state && hasRequest(file, /query|scan/),
  },
  "workload.limit": { when: (file) => hasRequest(file, /query/) },
  "workload.segments": { when: (file) => hasRequest(file, /scan/), chance: 0.3 },
  "workload.reads": {
    when: (file, { index }) => !index && hasReads(file) && !listSystems(file)[0]!.includes(":"),
    chance: (file) => (isStrongGlobal(file) ? 0.9 : 0.5),
    value: () => "strong",
  },
  "workload.clients": { when: (file) => listRegions(file).length === 0 && !file.topology?.zones },
  "workload.length": { value: drawDuration },
  "workload.retries": { chance: 0.06, value: () => false },
  "workload.strongReads": {
    when: (file, { reads, index }) => !reads && !index && followsWorkloadLevel(file),
    chance: 0.06,
    value: oneOf("50%"),
  },
  "workload.writeLevel": {
    when: (file) => listSystems(file).join() === "mongodb" && hasRequest(file, /^put$/),
    chance: 0.5,
    value: oneOf("w:1", "majority"),
  },
  "workload.valueBytes": {
    when: (file, { itemBytes }) => !itemBytes && hasRequest(file, /^put$/),
    chance: 0.06,
    value: oneOf(100, 3_000),
  },
  "workload.hotKey": {
    when: (_, { keys }) => /^hot/.test(keys),
    value: oneOf("today"),
  },
  "workload.newestFirst": {
    when: (file, { limit }) => limit && file.table?.sortKey,
    chance: 0.5,
  },
  "workload.readBack": {
    // An auto scaled table needs a plan, which does not count these reads.
    when: (file) => hasRequest(file, /put|add-one|delete/) && !isProvisioned(file),
    chance: 0.15,
    value: (draw, file) => ({
      after: draw.pick(["0ms", "5ms", "200ms"]),
      ...((file.table?.allRegions ||
        (isOneRegion(file) && !file.topology && !file.workload.clients)) && {
        remote: draw.pick([true, false]),
      }),
    }),
  },
  // The oracle `clients` adds these.
  ...forKeys("workload", "workers thinkTime transactions isolation", { when: () => false }),
};

/** DynamoDB fails over in 2 s, and the others take up to 30 s. */
function drawDuration(draw: Draw, file: FileData): string {
  return `${draw.pick(hasDynamoDb(file) ? [6, 10, 15, 24] : [6, 15, 30, 45])}s`;
}

export const keyRules: KeyRules = {
  systems: { chance: 1, value: (draw) => drawSystems(draw) },
  ...tableRules,
  ...indexRules,
  ...topologyRules,
  ...workloadRules,
  duration: { when: (file) => !file.workload.length, chance: 1, value: drawDuration },
  faults: { chance: 0.75, value: (draw, file) => drawTimeline(draw, file) },
  settings: { chance: 1, value: drawSettings },
  client: { chance: 0.25, value: drawClient },
  // An oracle adds expectations, because only a finished run tells which of them hold.
  // The `study` oracle adds this key.
  vary: { when: () => false },
  // The `control` oracle adds this key.
  controls: { when: () => false },
  // The `cases` oracle adds these.
  cases: { when: () => false },
  answer: { when: () => false },
  metrics: { when: () => false },
  headline: { when: () => false },
  labels: { when: () => false },
  demonstration: { when: () => false },
  // The oracle `clients` adds these.
  tenants: { when: () => false },
  phases: { when: () => false },
  randomFaults: { when: () => false },
  requireFaultEffects: { when: () => false },
  failureRates: { when: () => false },
  ending: { chance: 0.05, value: oneOf({ settle: "15s" }, { read: "written" }) },
  source: { value: oneOf("a <i>paper</i>") },
  expect: { chance: 0 },
  // The command line always gives a seed, which must override this one.
  seed: { value: oneOf(7) },
  question: { value: oneOf("Does <b>it</b> work?") },
  $schema: { chance: 0.02, value: oneOf("scenario.schema.json") },
};
