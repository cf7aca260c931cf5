import test from "ava";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { getSettingValues } from "../../../properties/contracts/system-checks.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { editScenario } from "../../engine/overrides/edit-scenario.ts";
import { describeSimulatedCase } from "../../engine/runner/evaluate/simulated-case.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { holds, type Scenario } from "../../engine/scenario.ts";
import { simulateQuietly } from "../../engine/testing/simulate.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { relational } from "../../systems/relational.ts";
import { runEachCase, runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

/** The words of the setup line, from the quick reference. The other databases name no read level. */
const databases: Record<string, Record<string, string>> = {
  dynamodb: { eventual: "eventual", strong: "strong" },
  "dynamodb-partition": { eventual: "eventual", strong: "strong" },
  dynamo: {},
  cassandra: { eventual: "LOCAL_ONE", strong: "QUORUM" },
  mongodb: { eventual: "local", strong: "linearizable" },
  postgres: {},
  mysql: {},
};

const withoutRanges = ["dynamodb-partition", "dynamo", "cassandra"];

/** The keys of a workload, and the databases that send no read for it. */
const kinds: [object, string[]?][] = [
  [{ requests: "get" }],
  [{ requests: "get", batch: 3 }, Object.keys(databases).slice(2)],
  [{ requests: "query" }, withoutRanges],
  [{ requests: "scan" }, withoutRanges],
  [{ requests: "put", readBack: { after: "5ms" } }],
  [{ requests: "read-then-put" }],
  [{ requests: "read-then-conditional-put" }],
  [{ requests: "put-if-unchanged" }, ["dynamo"]],
  [{ requests: "add-one-if-unchanged" }, ["dynamo", "cassandra"]],
  [{ requests: "add-to-set" }],
  [{ requests: "transfer", transactions: { accounts: 3 } }],
];

const parse = (file: object) => parseScenario(JSON.stringify({ duration: "4s", ...file }));

/** Gives the only case a workload in code, with this read level or none. */
function inCode(scenario: Scenario, reads?: string): Scenario {
  const [only] = scenario.cases;
  const { reads: _, ...workload } = (only!.workload ?? scenario.workload) as DrawnWorkload;
  return { ...scenario, cases: [{ ...only!, workload: { ...workload, ...(reads && { reads }) } }] };
}

/** Each way to state a level, with the level that the reads must have. */
async function listWays(system: string, workload: object): Promise<[string, Scenario, string][]> {
  const plain = await parse({ systems: system, workload });
  const ways: [string, Scenario, string][] = [
    ["no level", plain, "eventual"],
    ["no level in code", inCode(plain), "eventual"],
  ];
  for (const reads of ["strong", "eventual"]) {
    const other = reads === "strong" ? "eventual" : "strong";
    const shared = { systems: system, workload: { ...workload, reads: other } };
    const stated = {
      workload: await parse({ systems: system, workload: { ...workload, reads } }),
      name: await parse({ systems: `${system}:${reads}`, workload }),
      consistency: await parse({ systems: [{ system, consistency: { reads } }], workload }),
      phase: await parse({ ...shared, phases: { only: { reads } } }),
      tenant: await parse({ ...shared, tenants: { only: { reads } } }),
      edit: await editScenario(plain, { "workload.reads": reads }),
      code: inCode(plain, reads),
    };
    for (const [way, scenario] of Object.entries(stated)) ways.push([way, scenario, reads]);
  }
  const own = databases[system]!.strong;
  if (own) ways.push(["own level", await parse({ systems: `${system}:${own}`, workload }), own]);
  return ways;
}

for (const [keys, unsupported = []] of kinds) {
  const tier = Object(keys).requests === "read-then-put" ? "check" : "slow";
  test(`every read of ${JSON.stringify(keys)} has the stated level or the default [${tier}]`, async (t) => {
    for (const [system, words] of Object.entries(databases)) {
      if (unsupported.includes(system)) continue;
      for (const [way, scenario, level] of await listWays(system, { rate: 8, keys: 3, ...keys })) {
        const reads = runEachCase(scenario)[0]!.attempts.filter(({ kind }) =>
          ["get", "query", "scan"].includes(kind),
        );
        const label = `${system}, ${way}`;
        t.deepEqual([...new Set(reads.map(({ consistency }) => consistency))], [level], label);
        const { levels } = describeSimulatedCase(prepare(scenario, { seed: 1, changes: {} })[0]!);
        if (words.strong) t.deepEqual(levels?.reads, [words[level] ?? level], label);
      }
    }
  });
}

test("strongReads is a share of the reads of read-modify-writes too", async (t) => {
  const workload = { rate: 50, requests: "read-then-put", strongReads: "25%" };
  const { attempts } = runEachCase(await parse({ systems: "dynamodb-partition", workload }))[0]!;
  const reads = attempts.filter(({ kind }) => kind === "get");
  const share = reads.filter(({ consistency }) => consistency === "strong").length / reads.length;
  t.true(share > 0.15 && share < 0.35, `${share}`);
});

test("w:1 with the default read concern loses additions to a set, and its writes stop [check]", async (t) => {
  const { result } = await runFile(`systems: [mongodb:w:1, mongodb:w:1+local]
workload: { rate: 10/s, keys: 1, requests: add-to-set }
faults: [{ at: 2s, partition: [leader-zone, other-zones], for: 25s }]
duration: 30s`);
  const [omitted, stated] = result.cases.map(({ measures }) => measures);
  t.true(omitted!.lost!.value > 20);
  t.deepEqual(omitted!.lost, stated!.lost);
  t.true(omitted!.longestOutage!.value > 10_000);
  t.deepEqual(omitted!.longestOutage, stated!.longestOutage);
});

test("a single writer loses updates with Cassandra's default level, but not at QUORUM [check]", async (t) => {
  const { result } = await runFile(`systems: [cassandra, cassandra:QUORUM]
topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
workload: { workers: 1, thinkTime: 0ms, requests: read-then-put, keys: 1 }
duration: 1s
expect: { holds: [no-lost-updates] }`);
  t.deepEqual(
    result.cases.map(({ verdict }) => verdict),
    ["broken", "holds"],
  );
});

test("a conditional counter loses no update with eventual reads [slow]", async (t) => {
  const { result } = await runFile(`systems: [dynamodb, cassandra, mongodb, postgres]
workload: { workers: 1, thinkTime: 0ms, requests: read-then-conditional-put, keys: 1 }
duration: 1s
expect: { holds: [no-lost-updates] }`);
  t.is(result.verdict, "holds");
});

test("a plain get that fails beside a read-modify-write is no write outage [slow]", async (t) => {
  const { result } = await runFile(`systems: [cassandra:ONE+ALL]
tenants:
  writers: { rate: 20/s, requests: add-one }
  readers: { rate: 20/s, requests: { get: 1, read-then-put: 0.000001 }, keys: 50 }
topology: { zones: { a: { clients: 1 }, b: { clients: 1 }, c: { clients: 0 } } }
faults: [{ at: 1s, kill: storage-c-1, for: 6s }]
duration: 8s`);
  const { longestOutage, requestsServed } = result.cases[0]!.measures;
  t.true(requestsServed!.value < 0.8);
  t.true(longestOutage!.value < 500, `${longestOutage!.value} ms`);
});

for (const [name, expansion, system] of [
  ["dynamodb-partition", "dynamodb-partition:eventual", dynamodb],
  ["dynamo", "dynamo:R2W2", dynamo],
  ["cassandra", "cassandra:LOCAL_ONE", cassandra],
  ["mongodb", "mongodb:majority+local", mongodb],
  ["postgres", "postgres:local", relational],
  ["mysql", "mysql:local", () => relational({ engine: "mysql" })],
] as const) {
  test(`${name}, ${expansion} and the constructor have the same settings and levels`, async (t) => {
    const describe = (scenario: Scenario) => {
      const prepared = prepare(scenario, { seed: 1, changes: {}, roles: "initial" })[0]!;
      // `levels` has what the defaults of these two, `on` and `implicit`, mean in this topology.
      const {
        synchronousCommit: _,
        writeConcern: __,
        ...settings
      } = getSettingValues(prepared.assembled.system);
      return { settings, levels: describeSimulatedCase(prepared).levels };
    };
    const named = await parse({ systems: name });
    const coded = inCode({ ...named, cases: [{ ...named.cases[0]!, system: system() }] });
    t.deepEqual(describe(await parse({ systems: expansion })), describe(named));
    t.deepEqual(describe(coded), describe(named));
  });
}

test("a synchronous mode in the constructor selects one standby, as the setting does", (t) => {
  const given = relational({ replicationMode: "on" });
  t.is(getSettingValues(given).synchronousStandbys, "1");
  t.deepEqual(given.settings, relational().with({ synchronous_mode: "on" }).settings);
});

test("the constructors fail the tests that the names fail [slow]", async (t) => {
  const failover = await parse({
    systems: "postgres",
    workload: { rate: "10/s", writes: "100%" },
    faults: [{ at: "1s", partition: ["leader-zone", "other-zones"], for: "45s" }],
    duration: "50s",
    expect: { holds: ["acknowledged-writes-survive"] },
  });
  const partition = await parse({
    systems: "cassandra",
    workload: { rate: "100/s", keys: 1 },
    faults: [{ at: "500ms", partition: ["a", ["b", "c"]], for: "500ms" }],
    duration: "2s",
  });
  for (const [scenario, changes] of [
    [failover, { system: relational() }],
    [partition, { system: cassandra(), expect: [holds(noStaleReads)] }],
  ] as const) {
    const coded = inCode({ ...scenario, cases: [{ ...scenario.cases[0]!, ...changes }] });
    t.is(simulateQuietly(coded, { seed: 1 }).verdict, "broken");
  }
});
