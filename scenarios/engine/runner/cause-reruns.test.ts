import test from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { describeCauseTest } from "../../../properties/outcome/cause-text.ts";
import { describeIncident, rankIncidents } from "../../../properties/outcome/incidents.ts";
import { describeOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import type { CauseTest } from "../../../properties/results/incident.ts";
import { buildScenario } from "../../scenario-file/build-scenario.ts";
import { runScenario } from "../run.ts";
import { testCauses } from "./cause-reruns.ts";
import { prepare } from "./prepare/prepare.ts";

function run(file: string, { seed = 3, record = false, testsCauses = true } = {}) {
  const options = { seed, mode: "fast", record, testsCauses } as const;
  const { result, cases } = runScenario(buildScenario(parse(file)), options).recording;
  const incidents = rankIncidents(result.cases[0]!);
  return {
    result,
    incidents,
    tests: incidents.map(({ cause }) => cause.test),
    texts: incidents.map((each) => describeIncident(each, result.cases[0]!).cause ?? ""),
    headline: formatHeadline(describeOutcome(result)),
    captions: Object.values(cases[0]!.films ?? {})
      .flatMap(({ title, steps }) => [title, ...steps.map(({ text }) => text)])
      .join("\n"),
  };
}

const partition = (start: string) => `
systems: [mongodb:w:1+local]
workload: { rate: 15/s, keys: 30 }
faults:
  - { at: 3s, partition: [a, [b, c]], for: 18s }
  - { at: ${start}, packet-loss: 1%, between: [b, c], for: 20s }
duration: 28s`;

for (const start of ["2s", "6s"])
  test(`packet loss from ${start} is not blamed for the harm of a network partition [slow]`, (t) => {
    const { tests, texts, headline } = run(partition(start), { seed: 2 });
    t.regex(headline, /^26 writes lost .*; without the network partition: no writes lost$/);
    for (const each of tests) t.like(each, { relation: "single", faults: [0] });
    t.notRegex(texts.join(), /packet/);
  });

test("an untested incident names only the faults during it", (t) => {
  const { tests, texts, headline } = run(partition("6s"), { seed: 2, testsCauses: false });
  t.false(tests.some(Boolean));
  t.regex(texts[0]!, /; during the network partition and the period of packet loss$/);
  t.notRegex(headline, /without/);
});

const cassandra = (level: string, faults: string) => `
systems: [cassandra:${level}]
workload: { rate: 20/s, keys: 10 }
faults: [${faults}]
duration: 13s`;
const pause = (target: string) => `{ at: 3s, pause: ${target}, for: 6s }`;
const slowDisk = "{ at: 3100ms, slow-disk: storage-c-1, factor: 2, for: 8s }";

test("two pauses break a quorum together, and a slow disk has no part in it [slow]", (t) => {
  const { tests, texts, headline } = run(
    cassandra("QUORUM", `${pause("storage-a-1")}, ${pause("storage-b-1")}, ${slowDisk}`),
  );
  t.like(tests[0], { relation: "joint", faults: [0, 1] });
  t.regex(
    headline,
    /2 faults caused the outage together; without the pause of storage-a-1 at 3\ss: /,
  );
  t.notRegex(texts.join(), /disk/);
});

test("each of two pauses suffices to stop writes to all replicas [slow]", (t) => {
  const { tests, headline } = run(
    cassandra("ALL", `${pause("storage-a-1")}, ${pause("storage-b-1")}, ${slowDisk}`),
  );
  t.like(tests[0], { relation: "redundant", faults: [0, 1], without: [{ size: 0 }] });
  t.regex(
    headline,
    /(; with only the pause of [^:]+: an outage of [^;]+){2}; without them: no write outage$/,
  );
});

test("a fault that needs either of two others is not called the only cause [slow]", (t) => {
  const others = "{ at: 3s, pause: storage-b-1, for: 5s }, { at: 3s, pause: storage-c-1, for: 5s }";
  const { tests } = run(cassandra("QUORUM", `${pause("storage-a-1")}, ${others}`));
  t.is(tests[0], undefined, "any two of three pauses suffice");
  const { headline } = run(`
systems: [cassandra:QUORUM]
settings: { gossipSettleRounds: 0, commitlogSync: batch }
faults:
  - { at: 2s, crash: storage-a, until: 18s }
  - { at: 5s, crash: storage-b, until: 10s }
  - { at: 10s, crash: storage-c, until: 15s }
duration: 22s`);
  t.regex(headline, /the crash at 2\ss caused the outage only together with other faults/);
});

test("the text of a cause claims no more than its reruns measured [slow]", (t) => {
  const { result, incidents } = run(cassandra("ALL", `${pause("storage-a-1")}, ${slowDisk}`));
  const describe = (test: CauseTest) =>
    describeCauseTest({ ...incidents[0]!, cause: { test } }, result.cases[0]!.faults)!.replaceAll(
      /\s/g,
      " ",
    );
  const none = { size: 0, isElsewhere: false };
  const some = { size: 1_390_000, isElsewhere: false, isLowerBound: true } as const;
  const partial = { relation: "partial", faults: [0], without: [none] } as const;
  const without = "without the pause: no write outage";
  t.is(
    describe({ ...partial, alone: [some] }),
    `with only the pause: an outage of at least 1.39 s; ${without}`,
  );
  t.regex(
    describe({ ...partial, alone: [{ ...some, isTotal: true }] }),
    /: outages of at least 1.39 s in total;/,
  );
  t.regex(describe({ ...partial, alone: [none] }), /only together/);
  t.is(describe(partial), without, "an earlier release did not store `alone`");
  t.notRegex(describe({ relation: "joint", faults: [0, 1], without: [none, some] }), /together/);
});

test("a rare conflict without faults does not hide the cause of many [slow]", (t) => {
  const { tests } = run(`
systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, keys: 200, requests: { get: 1, add-one: 1 } }
faults: [{ at: 3s, crash: follower, for: 14s }, { at: 5s, partition: [us-east-1, eu-west-1], for: 10s }]
duration: 20s`);
  t.like(tests[0], { relation: "single", faults: [1] });
});

test("the cause of an outage says that the crashed follower was also a leader [slow]", (t) => {
  const { texts } = run(`
systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 60/s, keys: 200, writes: 100% }
faults: [{ at: 3s, crash: follower, for: 4s }, { at: 6s, partition: [us-east-1, eu-west-1], for: 1s }]
duration: 8s`);
  t.regex(texts.join(), /a follower that leads another partition/);
});

test("each crash of the current leader causes its own outage [slow]", (t) => {
  const { incidents, texts } = run(`
systems: [dynamodb]
workload: { rate: 30/s }
faults: [{ at: 2s, crash: leader, for: 3s }, { at: 9s, crash: leader, for: 3s }]
duration: 15s`);
  const outages = incidents
    .filter(({ outage }) => outage)
    .sort((one, other) => one.from - other.from);
  t.deepEqual(
    outages.map(({ cause }) => cause.test?.faults),
    [[0], [1]],
  );
  t.regex(texts.join(), /without the crash at 9\ss: no write outage at that time/);
});

test("an animation shows the cause, and not a clock offset that ends later", (t) => {
  const { captions } = run(
    `
systems: [mongodb:majority]
workload: { rate: 15/s, keys: 30 }
faults:
  - { at: 3s, partition: [[storage-a-1], [storage-b-1, storage-c-1]], for: 4s }
  - { at: 2s, clock-offset: driver-c, by: 1ms, until: 7200ms }
duration: 14s`,
    { record: true },
  );
  t.regex(captions, /The network partition ends after the request has waited/);
  t.notRegex(captions, /clock/);
});

test("a GSI's lag is not blamed on a crash that drops other messages [slow]", (t) => {
  const { tests, captions } = run(
    `
systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 30/s, requests: put, keys: 200, attributes: { state: 3 }, items: 0 }
faults: [{ at: 3s, isolate: index-leader, for: 5s }, { at: 2900ms, crash: metadata-c, for: 5s }]
duration: 12s`,
    { record: true },
  );
  t.like(tests, [{ relation: "single", faults: [0] }]);
  t.regex(captions, /network partition/);
  t.notRegex(captions, /crashes/);
});

const hotKey = (rate: number, other = "") => `
systems: [dynamodb]
table: { wcu: 4000 }
workload: { rate: ${rate}/s, writes: 100%, itemBytes: 30KB, keys: "hot:0.9:100" }
faults: [{ at: 4s, crash: leader, for: 4s }, ${other}]
duration: 12s`;

test("throttled retries after a failover do not make the capacity answer No [slow]", (t) => {
  for (const other of ["", "{ at: 3s, clock-offset: router-b-1, by: 5ms, for: 6s }"]) {
    const { result, texts, captions } = run(hotKey(30, other), { record: true });
    t.regex(texts.join(), /without the crash: no requests throttled/);
    t.true(result.capacity!.isYes);
    t.notRegex(captions, /clock of/);
  }
});

test("an overload is not excused by a fault [slow]", (t) => {
  const { result, tests, headline } = run(hotKey(80));
  t.like(tests[0], { relation: "none", faults: [] });
  t.regex(headline, /even without faults: \d+ requests throttled/);
  t.regex(result.capacity!.sentence, /^No/);
});

test("the time after a primary stepped down is not called failure detection [slow]", (t) => {
  const { incidents, texts } = run(
    `
systems: [postgres]
topology: { dataCenters: { east: 1, west: 1 }, roundTrip: 20ms }
settings: { synchronous_mode: "off" }
workload: { rate: 4/s, writes: 100%, keys: 1G }
faults:
  - { at: 5s, partition: [east, west], until: 155s }
  - { at: 65s, crash: lock-east-1, until: 175s }
  - { at: 150s, crash: storage-east-1 }
duration: 200s`,
    { seed: 1, testsCauses: false },
  );
  const { detection, withoutMajority } = incidents.find(({ outage }) => outage?.phases)!.outage!
    .phases!;
  t.true(detection <= 30.1e6 && withoutMajority! > 60e6);
  t.regex(texts.join(), /waiting for the lock service/);
});

test("a short run with many incidents gets 25 reruns [slow]", (t) => {
  const pauses = Array.from(
    { length: 16 },
    (_, index) => `{ at: ${1 + 8 * index}s, pause: storage-a-1, for: 4s }`,
  );
  const file = `{ systems: ["cassandra:ALL"], workload: { rate: 3/s, keys: 3 }, duration: 130s, faults: [${pauses}] }`;
  const prepared = prepare(buildScenario(parse(file)), { seed: 3, changes: {} })[0]!;
  let reruns = 0;
  const assembleWithout = (disabled: readonly number[]) => {
    reruns += 1;
    return prepared.assembleWithout(disabled);
  };
  const { result, incidents: all } = run(file, { testsCauses: false });
  const counted = { ...prepared, assembleWithout };
  const incidents = testCauses(counted, result.cases[0]!, all, { seed: 3 });
  t.is(reruns, 25);
  t.true(incidents.some(({ cause }) => cause.test));
  t.false(incidents.every(({ cause }) => cause.test));
});

const harmful = [
  ["dynamodb", "crash: leader, for: 4s", 12],
  ["dynamodb", "isolate: leader, for: 4s", 12],
  ["dynamodb", "partition: [a, [b, c]], for: 4s", 12],
  ["mongodb:w:1+local", "partition: [a, [b, c]], for: 16s", 28],
  ["mongodb:majority", "crash: leader, for: 16s", 28],
  ["postgres", "pause: leader, for: 5s", 14],
  ["postgres", "crash: leader, for: 45s", 55],
  ["cassandra:ALL", "crash: storage-a-1, for: 5s", 14],
  ["cassandra:QUORUM", "partition: [a, [b, c]], for: 5s", 14],
  ["dynamo", "partition: [a, [b, c]], for: 5s", 14],
] as const;
const harmless = [
  "clock-offset: storage-c-1, by: 1ms",
  "slow-disk: storage-c-1, factor: 1.5",
  "slow-link: 1ms, jitter: 0ms, between: [b, c]",
  "packet-loss: 0.1%, between: [b, c]",
];

test("in 200 runs, a harmless fault at a random time is rarely named as a cause [slow]", async (t) => {
  const inputs = fc.tuple(
    fc.constantFrom(...harmful),
    fc.constantFrom(...harmless),
    fc.integer({ min: 500, max: 7_000 }),
  );
  const draws = await fc.sample(fc.noBias(inputs), { seed: 72, numRuns: 200 });
  const causes = draws.flatMap(([[system, fault, length], other, at], seed) => {
    const file = (faults: string) =>
      `{ systems: ["${system}"], workload: { rate: 15/s, keys: 30 }, duration: ${length}s, faults: [${faults}] }`;
    const { incidents } = run(file(`{ at: 3s, ${fault} }, { at: ${at}ms, ${other}, for: 5s }`), {
      seed,
    });
    return incidents.map(({ cause }) => cause.test?.faults.join());
  });
  const [right, wrong] = [
    causes.filter((it) => it === "0"),
    causes.filter((it) => it?.includes("1")),
  ];
  t.log(`${causes.length} incidents: ${right.length} right, ${wrong.length} wrong`);
  t.true(causes.length >= 200);
  t.true(wrong.length <= 0.01 * causes.length);
  t.true(right.length >= 0.9 * causes.length);
});

test("consecutive kills both cause one long outage, and a slow disk has no part in it [slow]", (t) => {
  const { tests } = run(
    `
systems: [cassandra:ALL]
settings: { clockError: 0s }
workload: { rate: 30/s }
faults: [{ at: 2s, kill: storage-a, for: 7s }, ${slowDisk}, { at: 8s, kill: storage-b, for: 10s }]
duration: 24s`,
    { seed: 1 },
  );
  t.like(tests[0], { relation: "joint", faults: [0, 2] });
});
