import test from "ava";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import { version } from "../scenarios/engine/runner/version.ts";
import * as aws from "./aws.ts";
import * as main from "./index.ts";
import * as tools from "./tools.ts";

const exported: Readonly<Record<string, unknown>> = { ...main, ...tools, ...aws };
const call = async (name: string, ...parameters: readonly unknown[]): Promise<unknown> =>
  (exported[name] as (...parameters: readonly unknown[]) => unknown)(...parameters);

/** These take only plain values, or results that Quorate created. */
const withoutOptions = `
  about answer answeredWithin applyRequest breaks clientEnvironment CheckFailure describeOutcome
  emptyStore executeMeteredRequest exportHistory FailedSeed holds InputError minutes ms outageAtMost preset reached readSchedule seconds
  statusOf toAddress us`
  .trim()
  .split(/\s+/);

const system = main.dynamodb();

/** A valid option of each function, and the parameters that come before its options. */
const samples: Readonly<Record<string, readonly [option: string, ...before: unknown[]]>> = {
  adviseOnCapacity: ["maxThrottled"],
  bridge: ["sides"],
  buildScenario: ["onNote", {}],
  cassandra: ["replicationFactor"],
  checkConformance: ["seeds", system],
  choice: ["words"],
  clockDrift: ["machine"],
  clockJump: ["machine"],
  stepDown: ["machine"],
  clockOffset: ["machine"],
  clog: ["between"],
  closedLoop: ["perClient"],
  compare: ["deadline", leaderCrash, []],
  count: ["min"],
  crash: ["machine"],
  defineFinalCheck: ["check"],
  defineHistoryCheck: ["check"],
  defineInvariant: ["createCheck"],
  defineMetricCheck: ["check"],
  duplication: ["share"],
  duration: ["min"],
  dynamo: ["replicationFactor"],
  dynamodb: ["leaderLease"],
  everyScenarioHolds: ["runs", undefined],
  everySeedHolds: ["settings", leaderCrash],
  everySeedPasses: ["faults", async () => {}],
  exportShiviz: ["until", undefined],
  faultSchedules: ["intensity"],
  fleet: ["tables"],
  fuzz: ["seeds", "dynamo"],
  generatedScenarios: ["checks"],
  hotSpot: ["others"],
  kill: ["machine"],
  logInvariants: ["commitIndex"],
  lostUnsyncedWrites: ["machine"],
  metricWithin: ["max", "lost"],
  metricsAsLog: ["itemBytes", undefined],
  mongodb: ["firstPrimary"],
  networkPartition: ["groups"],
  oneWayPartition: ["senders"],
  onOff: ["meaning"],
  openLoop: ["arrivals"],
  operations: ["classes"],
  connectionReset: ["share"],
  packetLoss: ["share"],
  program: ["alias", new URL("../docs/example/register-node.mjs", import.meta.url)],
  parseScenario: ["onNote", ""],
  parseTable: ["from", ""],
  parseTables: ["from", ""],
  pause: ["machine"],
  place: ["address"],
  planCapacity: ["settings"],
  poisson: ["perSecond"],
  protocol: ["guarantees"],
  randomFaults: ["intensity", leaderCrash],
  randomWorkloads: ["perSecond"],
  readLogText: ["tolerance", []],
  readMetrics: ["indexes", ""],
  readRequestLog: ["tolerance", []],
  relational: ["witnesses"],
  renderComparison: ["navigation", { version }, ""],
  renderReport: ["reportOnly", { result: { version, cases: [] } }],
  reordering: ["delay"],
  restart: ["machine"],
  runScenario: ["record", leaderCrash],
  scenario: ["duration"],
  scriptedWorkload: ["table", []],
  scriptedWorkloads: ["clients"],
  sequential: ["keys"],
  settingChanges: ["names", system],
  share: ["meaning"],
  simulate: ["randomFaults", leaderCrash],
  simulatedDynamoDB: ["tables"],
  slowDisk: ["factor"],
  slowLink: ["jitter"],
  runFaultMatrix: ["faults", leaderCrash],
  study: ["baseline", leaderCrash],
  topologies: ["zones"],
  tornWrite: ["machine"],
  underTest: ["invariants", system],
  uniformKeys: ["keys"],
  wipe: ["machine"],
  workers: ["perClient"],
  writesResume: ["within"],
  zipf: ["exponent"],
  zoneOutage: ["zone"],
};

test("every exported function has a sample below, or takes no options", (t) => {
  const functions = Object.keys(exported).filter((name) => typeof exported[name] === "function");
  const listed = [...Object.keys(samples), ...withoutOptions];
  t.deepEqual(listed.sort(), functions.sort());
});

for (const [name, [option, ...before]] of Object.entries(samples)) {
  test(`${name} rejects an unknown option and suggests the nearest`, async (t) => {
    await t.throwsAsync(call(name, ...before, { [`${option}x`]: 1 }), {
      instanceOf: RangeError,
      message: new RegExp(`"${option}x".*(did you mean|the nearest is) "?${option}\\b`),
    });
  });
}

const tenant = { name: "t", zones: { a: 1 }, workload: leaderCrash.workload };
const nested: readonly (readonly [string, readonly unknown[], string, string])[] = [
  ["scenario", [{ cases: [{ system, expct: [] }] }], "cases[0].expct", "expect"],
  ["scenario", [{ cases: [{ client: { timout: 1 } }] }], "cases[0].client.timout", "timeout"],
  ["scenario", [{ tenants: [tenant, { untl: 1 }] }], "tenants[1].untl", "until"],
  ["scenario", [{ topology: { zones: [{ client: 1 }] } }], "topology.zones[0].client", "clients"],
  ["scenario", [{ faults: [{ kind: "crash", untl: 1 }] }], "faults[0].untl", "until"],
  ["scenario", [{ randomFaults: { kind: [] } }], "randomFaults.kind", "kinds"],
  ["simulate", [{ ...leaderCrash, duraton: 1 }], "duraton", "duration"],
  ["simulate", [{ ...leaderCrash, workload: { read: "strong" } }], "workload.read", "reads"],
  ["openLoop", [{ mix: { gets: 1 } }], "mix.gets", "get"],
  ["fleet", [{ tables: [{ capacity: { reads: 1 } }] }], "tables[0].capacity.reads", "read"],
  ["fleet", [{ tables: [{ indexes: [{ keys: "a" }] }] }], "tables[0].indexes[0].keys", "key"],
  ["compare", [leaderCrash, [{ levels: {} }], { seed: 1 }], "contenders[0].levels", "level"],
  ["planCapacity", [{ table: { sortkey: "a" } }], "table.sortkey", "sortKey"],
  ["protocol", [{ checks: { invariant: [] } }], "checks.invariant", "invariants"],
  ["everySeedHolds", [leaderCrash, { faults: "random" }], "faults", "randomFaults"],
  ["everySeedHolds", [leaderCrash, { seed: 7 }], "seed", "seeds"],
];

for (const [name, parameters, path, nearest] of nested) {
  test(`${name} rejects ${path}`, async (t) => {
    const { message } = await t.throwsAsync(call(name, ...parameters), { instanceOf: RangeError });
    t.true(message.startsWith(`unknown option "${path}" for `), message);
    t.true(message.endsWith(`did you mean ${nearest}?`), message);
  });
}

test("the workload of a preset rejects an unknown option", (t) => {
  t.throws(() => main.preset("ycsb-a").workload({ scal: 2 } as object), { message: /mean scale/ });
});

test("options that are not an object are rejected", async (t) => {
  await t.throwsAsync(call("everySeedHolds", leaderCrash, 10), {
    message: "invalid options 10 for everySeedHolds(): expected an object",
  });
});

test("a spread of one of our own values is accepted", (t) => {
  const keys = main.zipf({ keys: 5, exponent: 1 }) as { keys: number; exponent: number };
  t.deepEqual(main.zipf({ ...keys }), keys);
  const arrivals = main.poisson({ perSecond: 5 });
  t.deepEqual(main.poisson({ ...arrivals }), arrivals);
  const workload = {
    ...main.preset("ycsb-a").workload(),
    arrivals,
    requires: ["state"],
    hotKey: "today",
  };
  t.deepEqual(main.openLoop({ ...workload }), workload);
  t.is(main.closedLoop({ ...workload, perClient: 2 }).arrivals.kind, "closed");
  t.throws(() => main.closedLoop({ arrivals, writes: 1, keys } as never), {
    message: /"arrivals"/,
  });
  const setting = main.count({ default: 1, meaning: "", source: "" });
  t.is(main.count({ ...setting, default: 2 }).default, 2);
  const topology = { zones: leaderCrash.topology.zones, ...main.region };
  t.deepEqual(main.scenario({ ...leaderCrash, topology }).topology, topology);
});

test("a protocol may have a field of its own only if it reads it from this", (t) => {
  const deployment = { machines: [], placements: [], entry: {} };
  const own = {
    name: "own",
    deployment,
    deploy() {
      return this.deployment;
    },
  };
  t.is(main.protocol(own).deploy({ zones: [], clients: 0 }), deployment);
  t.throws(() => main.protocol({ ...own, deploy: () => deployment }), { message: /"deployment"/ });
});
