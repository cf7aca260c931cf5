import { readFileSync } from "node:fs";
import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/case-outcome.ts";
import { listFindingRows } from "../../../properties/outcome/finding-rows.ts";
import { runEachSystem, runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

async function runCases(text: string, seed = 1) {
  const { result } = await runFile(text, { seed });
  return result.cases.map((each) => ({
    ...each,
    outcome: describeCaseOutcome(each),
    rows: Object.fromEntries(listFindingRows(each)),
    metric: (name: string) => each.measures[name]?.value ?? 0,
  }));
}

const run = async (text: string) => (await runCases(text))[0]!;

for (const name of ["github-2018", "monzo-2019", "region-failover"]) {
  test(`the example ${name} meets its expectations in both cases [slow]`, async (t) => {
    const path = new URL(`../../../docs/example/${name}.yaml`, import.meta.url);
    const cases = await runCases(readFileSync(path, "utf8"), 3);
    t.deepEqual(
      cases.map(({ verdict }) => verdict),
      ["holds", "holds"],
    );
  });
}

const witnessSite = (west = "", cloud = "") => `
systems: [mysql]
topology:
  dataCenters:
    east: { nodes: 3, clients: 2 }
    west: { nodes: 2, clients: 0${west} }
    cloud: { nodes: 0, clients: 0${cloud} }
  roundTrip: { east/cloud: 5ms, default: 65ms }
settings: { synchronous_mode: off, fencing: off, leaderLockTtl: 15s, leaderLockRenewalInterval: 3s, retryTimeout: 3s }
workload: { rate: 22/s, writes: 100%, keys: 1G }
faults: [{ at: 10s, isolate: east, for: 43s }]
duration: 60s`;

test("a site without nodes or clients votes, so an isolated primary loses its writes [slow]", async (t) => {
  const { rows, metric, outcome } = await run(witnessSite());
  t.is(rows.voters, "1 in east, 1 in west, 1 in cloud");
  t.true(Math.abs(metric("lost") - 954) < 100, `${metric("lost")}`);
  t.is(outcome.tone, "bad");
  const withoutVoter = await run(witnessSite("", ", voter: false"));
  t.is(withoutVoter.rows.voters, "2 in east, 1 in west");
  t.is(withoutVoter.metric("lost"), 0);
});

const twoSites = (systems: string, west: string, fault: string) => `
systems: [${systems}]
topology:
  dataCenters: { east: { nodes: 1 }, west: ${west}, cloud: { nodes: 0, clients: 0, voter: true } }
  roundTrip: 20ms
workload: { rate: 5/s, writes: 100% }
faults: [{ at: 2s, ${fault} }]
duration: 50s`;

test("a voter allows a failover, and nofailover prevents it [slow]", async (t) => {
  const count = async (west: string) =>
    (await runCases(twoSites("postgres:local, mongodb:w:1", west, "outage: east"))).map(
      ({ metric }) => metric("failovers"),
    );
  t.deepEqual(await count("{ nodes: 2 }"), [1, 1]);
  t.deepEqual(await count("{ nodes: 2, nofailover: true }"), [0, 0]);
});

test("the voters decide which side of a network partition is the majority", async (t) => {
  const text = twoSites("postgres:local", "{ nodes: 3 }", "isolate: west, for: 5s");
  const { facts } = await run(text.replace("50s", "10s"));
  t.deepEqual(
    facts!.sides!.map(({ places, position }) => `${places.names[0]} ${position}`),
    ["east majority", "west minority"],
  );
});

const ring = (faults: string, system = "cassandra:QUORUM", settings = "ringDelay: 3s") => `
systems: [${system}]
topology: { zones: { a: 2, b: 2, c: 2 } }
settings: { ${system === "dynamo" ? "" : `clockError: 0s, readRepair: NONE, ${settings}`} }
workload: { rate: 40/s, writes: 1%, keys: 100, items: 100 }
faults: [${faults}]
duration: 16s`;

for (const [action, verb] of [
  ["join", "joined"],
  ["remove", "left"],
]) {
  test(`${action} hides existing rows only without streaming [slow]`, async (t) => {
    const entry = `at: 1s, ${action}: [storage-a-2, storage-b-2]`;
    const unsafe = await run(ring(`{ ${entry}, streaming: false }`));
    t.is(
      unsafe.rows.membership,
      `storage-a-2 and storage-b-2 ${verb} without streaming at 1\u00a0s`,
    );
    t.true(unsafe.metric("staleReads") > 0.01);
    t.is(unsafe.outcome.tone, "bad");
    const safe = await run(ring(`{ ${entry}, every: 6s }`));
    t.regex(safe.rows.membership!, /after streaming from 4\S*\ss to 10\S*\ss$/);
    t.is(safe.metric("staleReads"), 0);
    t.like(safe, { verdict: "holds", outcome: { tone: "good" } });
  });
}

test("the output names the nodes that a setting makes join", async (t) => {
  const { rows } = await run(
    ring("", "cassandra:QUORUM", "joiningNodes: 1, auto_bootstrap: false"),
  );
  t.regex(rows.membership!, /^storage-c-2 joined without streaming at 5/);
});

test("a named node joins Dynamo's ring at its time", async (t) => {
  const { rows, verdict } = await run(ring("{ at: 7s, join: storage-a }", "dynamo"));
  t.regex(rows.membership!, /^storage-a-1 joined at 7/);
  t.is(verdict, "holds");
});

const idle = "workload: { rate: 5/s }\nduration: 5s\nfaults:";

test("a run in which a planned event did not happen has no good outcome", async (t) => {
  const unfinished = "The workload ended before a join or removal was complete";
  for (const [text, label] of [
    [ring("{ at: 14s, join: storage-a-2 }"), unfinished],
    [`systems: [postgres]\n${idle} [{ at: 1s, duplication: 50% }]`, "1 fault had no effect"],
    ...[
      "partition: [lock-a, lock-c]",
      "partition: [proxy-a, proxy-b]",
      "packet-loss: 50%, between: [proxy-a, proxy-b]",
    ].map((fault) => [
      `systems: [postgres]\n${idle} [{ at: 1s, ${fault} }]`,
      "1 fault had no effect",
    ]),
  ]) {
    const { outcome } = await run(text!);
    t.deepEqual([outcome.tone, outcome.label.replaceAll("\u00a0", " ")], ["unknown", label]);
  }
});

const globalTable = (faults: string, topology = "", workload = "") => `
systems: [dynamodb]
client: { timeout: 1s }
topology:
  regions: { east: { clients: 2 }, west: { clients: 0 } }
  ${topology}
workload: { rate: 10/s, keys: 10${workload} }
faults: [${faults}]
duration: 20s`;

const endpointOutage = "{ at: 3s, crash: load-balancers:east, for: 8s }";

async function listRegionsBySecond(text: string) {
  const [{ attempts, failures }] = (await runEachSystem(text)) as [
    Awaited<ReturnType<typeof runEachSystem>>[0],
  ];
  const at = (second: number) => {
    const served = attempts.filter(
      ({ invoked, outcome }) => outcome === "ok" && Math.floor(invoked / 2e6) === second / 2,
    );
    const items = served.flatMap((each) => (each.parts ?? [each]).map(({ item }) => item!));
    return [...new Set(items.map(({ table }) => table!.split(":")[0]))].join();
  };
  return { failures, regions: [0, 8, 12, 18].map(at) };
}

for (const workload of ["", ", requests: transact-put", ", requests: put, batch: 2"]) {
  test(`clients fail over after errors, and fail back${workload} [slow]`, async (t) => {
    const failover = "clientFailover: { afterFailures: 2, failBackAfter: 10s }";
    t.deepEqual(await listRegionsBySecond(globalTable(endpointOutage, failover, workload)), {
      failures: [],
      regions: ["east", "west", "west", "east"],
    });
  });
}

test("a write that another Region serves ends the outage, also across phases [slow]", async (t) => {
  const { metric } = await run(`systems: [dynamodb]
topology:
  regions: { east: { clients: 0 }, west: { clients: 0 }, app: { nodes: 0 } }
  clientFailover: { afterFailures: 2 }
client: { timeout: 1s }
workload: { rate: 20/s, keys: 1000 }
phases: { before: { until: 10s }, during: { until: 30s }, after: { until: 45s } }
faults: [{ at: 10s, outage: east, for: 20s }]`);
  t.is(metric("requestsServed"), 1);
  t.true(metric("longestOutage") > 1_000 && metric("longestOutage") < 3_000);
});

test("clients switch Regions at the times of the timeline [slow]", async (t) => {
  const switches = "{ at: 7s, switch-region: west }, { at: 16s, switch-region: home }";
  const text = globalTable(`${endpointOutage}, ${switches}`);
  t.deepEqual((await listRegionsBySecond(text)).regions, ["east", "west", "west", "east"]);
  const { rows, metric } = await run(text);
  t.regex(rows.routing!, /^2\sclient\sswitches to west .*7.*; 2\sclient\sswitches to east .*16/);
  t.true(metric("longestOutage") > 3_500 && metric("longestOutage") < 6_000);
});

test("a read after a switch is checked against the writes in the other Region [slow]", async (t) => {
  const faults = "{ at: 2s, partition: [east, west], for: 15s }, { at: 10s, switch-region: west }";
  const { verdict, metric } = await run(
    `${globalTable(faults)}\nexpect: { holds: no-stale-reads }`,
  );
  t.is(verdict, "broken");
  t.true(metric("staleReads") > 0);
});

test("a global table with clients in one Region has its initial items in all [slow]", async (t) => {
  const reads = ", items: 10, writes: 0%, reads: strong";
  for (const faults of ["", "{ at: 5s, switch-region: west }"]) {
    const phases = "phases: { first: { until: 10s }, second: {} }";
    const text = globalTable(faults, "", reads);
    // A read that missed an initial item would be a violation. Without writes, there is no pass.
    for (const file of [text, `${text}\n${phases}`])
      t.like(await run(file), {
        verdict: "holds",
        facts: { linearizability: { lacksEvidence: true } },
      });
  }
});

test("the output counts the requests of clients that their Region's outage stopped", async (t) => {
  const text = globalTable(
    "{ at: 5s, outage: east, for: 10s }",
    "clientFailover: { afterFailures: 2 }",
  );
  const { metric, outcome } = await run(text);
  t.true(Math.abs(metric("requestsNotSent") - 100) < 30);
  t.regex(`${outcome.label} ${outcome.detail}`, /not sent by stopped clients/);
  t.not(outcome.tone, "good");
});

test("a step that cannot be modeled is rejected", async (t) => {
  const join = "{ at: 1s, join: storage-a-2 }";
  const site = (keys: string, system = "postgres") =>
    `systems: [${system}]\ntopology: { zones: { a: 1, b: 1, c: 1, d: { ${keys} } } }`;
  for (const [text, message] of [
    [
      `systems: [mongodb]\nfaults: [{ at: 1s, remove: storage-a }]`,
      /only for cassandra and dynamo/,
    ],
    [ring("{ at: 1s, remove: storage-a-2 }", "dynamo"), /cannot remove a node/],
    [ring("{ at: 1s, join: storage-a-2, streaming: true }", "dynamo"), /no choice of streaming/],
    [ring("{ at: 1s, join: storage-a-3 }"), /has no node "storage-a-3"/],
    [ring(`${join}, ${join}`), /already has a join entry/],
    [ring("{ at: 1s, join: [storage-a-2, storage-b-2] }"), /only one node can stream.*every: 6s/],
    [
      ring("{ at: 1s, join: [storage-a-2, storage-b-2], every: 20s }"),
      /starts at 21s, but the workload ends/,
    ],
    [ring(join, "cassandra", "joiningNodes: 1"), /settings cannot schedule others/],
    [
      `systems: [cassandra]\nfaults: [{ at: 1s, remove: storage-a }]`,
      /fewer nodes than the 3 replicas/,
    ],
    [`systems: [dynamodb]\nfaults: [{ at: 1s, switch-region: b }]`, /only to a global table/],
    [globalTable("{ at: 1s, switch-region: wets }"), /"wets".*west/],
    [globalTable("{ at: 1s, switch-region: home }"), /already prefer home/],
    [globalTable("", "clientFailover: { failBackAfter: 5s }"), /afterFailures/],
    [
      globalTable("{ at: 1s, switch-region: west }").replace("dynamodb", "cassandra"),
      /only the clients of dynamodb/,
    ],
    [site("voter: true"), /add nodes: 0/],
    [site("nodes: 0, arbiter: true"), /write voter: true/],
    [site("nodes: 0, voter: true", "cassandra"), /voter applies only to relational, mongodb/],
    [site("nofailover: true", "cassandra"), /nofailover applies only to mongodb, relational/],
    [site("nofailover: true, priority: 2"), /nofailover means priority 0/],
  ] as const)
    await t.throwsAsync(parseScenario(text), { message }, text);
});

test("a system that cannot follow a step is left out, and a key without effect gets a note", async (t) => {
  const notes: string[] = [];
  const onNote = (note: string) => notes.push(note.replace(/^\S+ /, ""));
  const { omitted } = await parseScenario(
    ring("{ at: 1s, join: storage-a-2 }", "cassandra, mongodb"),
  );
  t.deepEqual(
    omitted?.map(({ name }) => name),
    ["mongodb"],
  );
  await parseScenario(
    "systems: [mongodb, postgres]\ntopology: { zones: { a: 1, b: 1, c: { priority: 0 } } }",
    { onNote },
  );
  await parseScenario("systems: [cassandra]\nsettings: { auto_bootstrap: false }", { onNote });
  t.is(notes[0], "priority has no effect on postgres");
  t.regex(notes[1]!, /^auto_bootstrap has no effect on cassandra\S*: no node joins/);
});
