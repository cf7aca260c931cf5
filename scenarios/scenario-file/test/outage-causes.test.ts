/** The cause of an outage is a reason that a replica recorded. */

import test from "ava";
import { describeOutages, describePhases } from "../../../properties/outcome/fact-text.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(text: string, options = {}) {
  const recording = await runFile(text, options);
  const facts = recording.result.cases[0]!.facts!;
  const cause = withPlainSpaces(describePhases(facts.outage!) ?? "");
  return { ...facts, cause, recording };
}

const lostDataCenter = (end: string) => `
systems: [postgres:on]
topology:
  dataCenters: { dc1: { nodes: 2 }, dc2: { nodes: 2 }, dc3: { nodes: 0, clients: 0, voter: true } }
  roundTrip: 4ms
  leader: dc1
settings: { synchronous_mode: on }
workload: { rate: 4/s }
faults: [{ at: 20s, outage: dc1${end} }]
duration: 150s`;

const noCandidate =
  /^[\d.]+ s of waiting for a standby that could take over \(the synchronous standby storage-\S+ was unavailable\)$/;

test("no standby takes over while the only synchronous one is down [slow]", async (t) => {
  const { cause, outage, recording } = await run(lostDataCenter(", for: 2min"), { record: true });
  t.regex(cause, noCandidate);
  t.like(outage!.causes![0], { machines: ["storage-dc1-2"], until: 140e6 });
  t.true(outage!.phases!.detection < 1e6);
  t.regex(recording.cases[0]!.films!["outage-1"]!.title, /^How writes resumed after the .* ended$/);
});

test("an outage that never ends has a cause [slow]", async (t) => {
  const facts = await run(lostDataCenter(""));
  t.regex(facts.cause, noCandidate);
  t.regex(describeOutages(facts)!, /\(unfinished when the workload ended\)$/);
});

const inThreeZones = (settings: string, faults: string, duration: number) => `
systems: [{ system: postgres, settings: { ${settings} } }]
topology: { zones: { a: { clients: 0 }, b: { clients: 1 }, c: { clients: 0 } } }
workload: { rate: 2/s, writes: 100%, keys: 100000 }
faults: [${faults}]
duration: ${duration}s`;

for (const fault of ["pause", "crash"])
  test(`a ${fault} of the primary and its synchronous standby is not failure detection [slow]`, async (t) => {
    const faults = `{ at: 10s, ${fault}: [primary, standby], for: 70s }`;
    t.regex((await run(inThreeZones('synchronous_mode: "on"', faults, 115))).cause, noCandidate);
  });

test("a stale primary that yields to a longer log is not a slow client [slow]", async (t) => {
  const faults = `{ at: 2s, isolate: storage-a-1, for: 110s },
    { at: 70s, partition: [[storage-b-1, storage-c-1], lock-servers], for: 90s }`;
  const { cause } = await run(inThreeZones('synchronous_mode: "off"', faults, 170));
  t.regex(cause, /^[\d.]+ s of waiting for the lock service and [\d.]+ s of yielding to a server/);
});

test("rolled-back writes are a cause of their own", async (t) => {
  const settings = 'synchronous_mode: "off", ttl: 20, loop_wait: 5, retry_timeout: 5';
  const faults = `{ at: 2s, restart: storage-a-1, for: 58s },
    { at: 30s, partition: [[storage-b-1, storage-c-1], lock-servers], for: 70s }`;
  const file = inThreeZones(settings, faults, 115).replace("} } }", "} }, leader: a }");
  t.regex(
    (await run(file)).cause,
    /later rolled back and [\d.]+ s of waiting for the lock service$/,
  );
});

test("a new leader that needs a third replica does not wait for the old lease [slow]", async (t) => {
  const { cause } = await run(
    `
systems: [dynamodb]
settings: { writeQuorum: 3 }
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 1s, partition: [leader, followers], for: 4s }]
duration: 7s`,
    { seed: 7 },
  );
  t.regex(
    cause,
    /detection, [\d.]+ s of waiting for the write quorum \(storage-\S+ was unreachable\)/,
  );
  t.notRegex(cause, /lease/);
});

for (const [system, settings, fault, duration, expected] of [
  [
    "postgres:on",
    "",
    "crash: leader, for: 30s",
    40,
    /^\S+ s of waiting for the leader lock to expire( and \S+ m?s of election)?$/,
  ],
  [
    "postgres",
    "nofailover: 'b,c'",
    "crash: leader",
    40,
    /^\S+ s of waiting for a replica that is allowed to take over$/,
  ],
  [
    "postgres",
    "synchronous_mode: on",
    "partition: [primary, standby], for: 9s",
    20,
    /^\S+ s of waiting for the synchronous standby storage-/,
  ],
  ["postgres", "", "crash: lock-servers, for: 40s", 60, /^\S+ s of waiting for the lock service$/],
  ["postgres:on", "", "kill: leader", 20, /of crash recovery/],
  ["mysql", "", "isolate: leader, for: 8s", 20, /^\S+ s of waiting for the leader to return$/],
  [
    "dynamodb",
    "writeQuorum: 3",
    "crash: follower",
    6,
    /^\S+ s of waiting for the write quorum \(storage-/,
  ],
  ["dynamodb", "", "crash: followers", 6, /^\S+ s of waiting for a majority of the replicas$/],
  [
    "mongodb",
    "writeConcern: 'w:3'",
    "crash: follower, for: 20s",
    30,
    /^\S+ s of waiting for the write quorum \(storage-/,
  ],
  ["mongodb", "", "crash: followers", 20, /^\S+ s of waiting for a majority of the replicas$/],
] as const)
  test(`the cause of "${fault}" on ${system} is the reason that it recorded`, async (t) => {
    const { cause } = await run(`
systems: [${system}]
settings: { ${settings} }
workload: { rate: 4/s, writes: 100%, items: 0 }
faults: [{ at: 2s, ${fault} }]
duration: ${duration}s`);
    t.regex(cause, expected);
  });

test("overlapping quorums are not guaranteed because of a lost copy", async (t) => {
  const { result } = await runFile(`
systems: [cassandra:QUORUM]
faults: [{ at: 2s, crash: storage-b }]
duration: 20s`);
  const text = JSON.stringify(result);
  t.regex(
    text,
    /a crashed replica can lose a write with its unsynced commit log, so reads at QUORUM/,
  );
  t.notRegex(text, /QUORUM can miss every replica/);
});

test("a write at w:1 does not wait for replication, although a linearizable read does", async (t) => {
  const { outage } = await run(`systems: [mongodb:w:1]
topology: { dataCenters: { east: 1, central: 1, west: 1 }, roundTrip: 40ms }
workload: { rate: 15/s }
faults: [{ at: 5s, partition: [east, [central, west]], for: 43s }]
duration: 70s`);
  const reasons = outage!.causes!.map(({ reason }) => reason);
  t.true(reasons.includes("detection"));
  t.false(reasons.includes("replication"));
});

const silent = "waiting for replicas that did not respond in time";

for (const [system, fault, reason] of [
  ["cassandra:ALL", "pause", silent],
  ["cassandra:ALL", "kill", "rejections because too few replicas were considered alive"],
  ["{ system: dynamo, settings: { W: 3 } }", "pause", silent],
])
  test(`an outage of ${system} after a ${fault} names the missing replica`, async (t) => {
    const { cause } = await run(`
systems: [${system}]
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, ${fault}: storage-a-1, for: 40s }]
duration: 45s`);
    t.true(cause.includes(reason!), cause);
    t.is(cause.split("(storage-a-1 was unreachable)").length, 2, cause);
  });

test("writes that time out after a replica has returned are not blamed on silent replicas", async (t) => {
  const { cause } = await run(`
systems: [cassandra:ALL+ONE]
workload: { rate: 20/s }
faults: [{ at: 2s, kill: storage-c-1, for: 3s }]
duration: 8s`);
  t.regex(cause, /c-1 was unreachable\) and \d+ ms of waiting for earlier writes to time out$/);
});

test("a wait for the write quorum names an arbiter", async (t) => {
  const { cause } = await run(`
systems: [mongodb:majority]
settings: { arbiters: c }
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, pause: follower, for: 2s }]
duration: 4s`);
  t.regex(cause, /write quorum \(storage-\S+ was unreachable, and an arbiter stores no writes\)$/);
});

test("a new leader that throttles writes has been reached", async (t) => {
  const { outage } = await run(
    `
systems: [dynamodb]
table: { wcu: 5 }
workload: { rate: 10/s, requests: { transact-put: 3, put: 2 }, itemBytes: 3KB }
client: { sdk: java }
faults: [{ at: 1s, isolate: leader-zone, for: 2s }, { at: 7s, isolate: a, until: 8s }]
duration: 12s`,
    { seed: 41169 },
  );
  t.true(
    outage!.causes!.every(({ reason, from, until }) => reason !== "retries" || until - from < 1e6),
  );
  t.true(outage!.causes!.some(({ reason }) => reason === "takeover"));
});

for (const paxosVariant of ["v1", "v2"])
  test(`timeouts of contended requests in Paxos ${paxosVariant} are not blamed on replicas`, async (t) => {
    const { cause } = await run(`
systems: [cassandra:QUORUM+SERIAL]
settings: { paxosVariant: ${paxosVariant} }
topology: { dataCenters: { east: { nodes: 3 }, west: { nodes: 3 } }, roundTrip: 200ms }
workload: { rate: 20/s, keys: 1, requests: compare-and-set }
duration: 6s`);
    t.regex(cause, /^[\d.]+ s of contention between lightweight transactions on the same key$/);
  });

test("an outage with one live Cassandra node names the others", async (t) => {
  const { cause } = await run(`
systems: [cassandra:QUORUM]
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, restart: [storage-a-1, storage-b-1], for: 6s }]
duration: 7s`);
  t.regex(cause, /too few replicas .* \(storage-a-1 and storage-b-1 were unreachable\)/);
});

test("a write that a silent coordinator kept waiting has the reason that the others gave", async (t) => {
  const { cause } = await run(`systems: [cassandra:QUORUM]
settings: { replicationFactor: 2 }
workload: { rate: 60/s, writes: 100% }
faults: [{ at: 1s, crash: storage-b }]
duration: 40s`);
  t.regex(cause, /\d\d[\d.]* s of rejections because too few replicas were considered alive/);
  t.notRegex(cause, /unexplained/);
});

test("replicas that lost their disks cannot vote, so the outage is not an election [slow]", async (t) => {
  const { cause } = await run(`systems: [dynamodb]
workload: { rate: 10/s }
faults: [{ at: 1s, wipe: followers, for: 2s }]
duration: 15s`);
  t.regex(cause, /\b1\d s of waiting for a majority of replicas that have not lost their data/);
  t.notRegex(cause, /election/);
});
