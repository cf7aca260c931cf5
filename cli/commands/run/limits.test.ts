/** A limit never holds on a metric that the run could not observe well enough. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import { createTestCli } from "../../commands.test-helper.ts";

async function run(t: ExecutionContext, lines: readonly string[], ...flags: readonly string[]) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), lines.join("\n"));
  const seed = flags.some((flag) => flag.startsWith("--seeds")) ? [] : ["--seed=1"];
  const { code, out, err } = await type(
    "run",
    "a.yaml",
    "--no-report",
    "--jobs=1",
    ...seed,
    ...flags,
  );
  return { code, text: out.replace(/\s+/g, " "), err };
}

test("an outage that never ends meets no limit [slow]", async (t) => {
  for (const system of ["dynamodb", "mongodb"]) {
    const file = [
      `systems: ${system}`,
      "workload: {rate: 10/s, writes: 100%}",
      "faults: [{at: 5s, crash: followers}]",
      "duration: 30s",
      "expect: {maxOutage: 30s}",
    ];
    const { code, text } = await run(t, file);
    t.is(code, 2);
    t.regex(text, /was at least 2[45].* raise the duration/);
    t.regex((await run(t, file, "--seeds=1..2")).text, /verdict: unknown .* on 2 of 2 seeds/);
    t.is((await run(t, file, "--set=duration=40s")).code, 1);
  }
});

test("a zone whose only workers hang has an outage [slow]", async (t) => {
  const { code, text } = await run(t, [
    "systems: dynamodb",
    "client: {timeout: 1min}",
    "workload: {workers: 1, thinkTime: 100ms, writes: 1}",
    "faults: [{at: 4s, partition: [clients-b, load-balancers], for: 12s}]",
    "duration: 36s",
    "expect: {maxOutage: 6s}",
  ]);
  t.is(code, 1);
  t.regex(text, /Writes unavailable for at least 32\.0 s in zone b/);
});

test("throttling does not hide the loss of a quorum [slow]", async (t) => {
  const { code, text } = await run(t, [
    "systems: dynamodb",
    "table: {wcu: 5}",
    "client: {timeout: 300ms}",
    "workload: {rate: 3/s, writes: 1, keys: 5000, itemBytes: 5KB}",
    "faults: [{at: 4s, crash: followers, for: 12s}]",
    "duration: 36s",
    "expect: {maxOutage: 6s}",
  ]);
  t.is(code, 1);
  t.regex(text, /writes unavailable for 11\.1 s to 14\.5 s/);
});

test("a harmless clock offset does not shorten an outage [slow]", async (t) => {
  for (const harmless of ["", "{at: 13s, clock-offset: driver-c, by: 1ms, for: 1s}"]) {
    const { code, text } = await run(t, [
      "systems: mongodb:w:1+local",
      "workload: {rate: 15/s, keys: 30}",
      `faults: [{at: 3s, partition: [a, [b, c]], for: 25s}, ${harmless}]`,
      "duration: 35s",
      "expect: {metrics: {minorityOutage: {max: 15s}}}",
    ]);
    t.is(code, 1);
    t.regex(text, /measured 26\.3 s/);
  }
});

test("clients that reach no server have the only outage, and are no majority [slow]", async (t) => {
  const { text } = await run(t, [
    "systems: dynamodb",
    "client: {timeout: 2min}",
    "workload: {rate: 5/s}",
    "faults: [{at: 5s, partition: [clients-a, load-balancers], for: 50s}]",
    "duration: 60s",
  ]);
  t.regex(text, /Writes unavailable for 48\.7 s in zone a.*, faults raised p99 read latency/);
  t.notRegex(text, /majority|in zone a,? and|separate outage|outages/i);
});

test("each network partition has its own rows", async (t) => {
  const { text } = await run(t, [
    "systems: dynamodb",
    "workload: {rate: 20/s, writes: 100%}",
    "faults: [{at: 2s, isolate: a, for: 5s}, {at: 12s, partition: [b, c], for: 8s}]",
    "duration: 24s",
  ]);
  t.regex(text, /majority side zones b and c, at 2 s: served 90 %/);
  t.regex(text, /one side zone c, at 12 s: served 0 %/);
});

test("a study measures the outage of one Region at any rate [slow]", async (t) => {
  const file = [
    "systems: cassandra:LOCAL_QUORUM",
    "topology: {regions: [east, west, north]}",
    "workload: {rate: 15/s, writes: 100%}",
    "faults: [{at: 2s, kill: storage-east-1, for: 20s}]",
    "duration: 35s",
  ];
  const { text } = await run(t, file, "--seeds=1..1", "--vary=workload.rate=2/s,20/s", "--json");
  const outages = JSON.parse(text).points.map(
    ({ metrics }: StudyPoint) => metrics.longestOutage!.p50,
  );
  t.deepEqual(
    outages.map((length: number) => Math.round(length / 10_000)),
    [3, 3],
  );
});

test("the nines count every outage, and are shown only on request [slow]", async (t) => {
  const file = [
    "systems: dynamodb",
    "workload: {rate: 30/s, writes: 100%}",
    "faults: [{at: 1s, crash: routers, for: 2s}, {at: 11s, crash: routers, for: 2s}]",
    "duration: 20s",
  ];
  t.notRegex((await run(t, file)).text, /nines/i);
  const { code, text } = await run(t, [...file, "expect: {metrics: {ninesPerMonth: {min: 5}}}"]);
  t.is(code, 1);
  // A fifth of the time is 0.70 nines.
  t.regex(text, /measured 0\.[67]\d* nines/);
});

test("a latency limit counts the requests that failed", async (t) => {
  const limit = async (bound: string) =>
    (
      await run(t, [
        "systems: cassandra:ALL",
        "workload: {rate: 10/s, writes: 100%}",
        "faults: [{at: 1s, crash: storage-b}]",
        "duration: 10s",
        `expect: {metrics: {${bound}}}`,
      ])
    ).code;
  t.is(await limit("writeLatencyP99: {max: 50ms}"), 1);
  t.is(await limit("writeLatencyP99: {max: 1min}"), 2);
  t.is(await limit("writeLatencyBeforeFaultsP99: {max: 50ms}"), 0);
});

test("failed writes do not make a longer lease look faster [slow]", async (t) => {
  const file = [
    "systems: dynamodb-partition",
    "workload: {rate: 15/s, writes: 100%}",
    "faults: [{at: 1s, crash: leader}]",
    "duration: 7s",
  ];
  const flags = ["--seeds=1..3", "--vary=leaderLease=2s,20s", "--metrics=writeLatencyP99"];
  const { text } = await run(t, file, ...flags);
  t.regex(text, /not served.* %\) failed.*20s [\d.]+ m?s uncertain/);
  t.notRegex(text, /−|p99 fell/);
});

test("a lag that only the final healing ended has no upper bound [slow]", async (t) => {
  const limit = async (fault: string, ...flags: readonly string[]) => {
    const file = [
      "systems: dynamodb",
      "table: {indexes: [{partitionKey: state}]}",
      "workload: {rate: 10/s, requests: put, items: 0}",
      `faults: [{${fault}}]`,
      "duration: 10s",
      "expect: {metrics: {indexLagMax: {max: 1s}}}",
    ];
    const { code, text } = await run(t, file, ...flags);
    t.is(/p99 at least .*, max at least/.test(text), code === 2, text);
    return code;
  };
  t.is(await limit("at: 4.5s, isolate: index-leader"), 1);
  t.is(await limit("at: 4.5s, isolate: index-leader", "--set=duration=5s"), 2);
  t.is(await limit("at: 4.5s, isolate: index-leader, for: 4s", "--for=5s"), 2);
  t.is(await limit("at: 1s, slow-link: 10ms, between: [a, b]"), 0);
});

test("a backlog that only the final healing drained has no upper bound [slow]", async (t) => {
  for (const bound of ["streamBacklogAgeAtEnd: {max: 1s}", "indexBacklogAtEnd: {max: 0}"]) {
    const file = [
      "systems: dynamodb",
      "table: {stream: new-image, indexes: [{partitionKey: state}]}",
      "workload: {rate: 10/s, requests: put, items: 0}",
      "duration: 5s",
      `expect: {metrics: {${bound}}}`,
    ];
    const faults = "faults: [{at: 2s, crash: stream-consumers}, {at: 4.5s, isolate: index-leader}]";
    t.is((await run(t, file)).code, 0, bound);
    t.is((await run(t, [...file, faults])).code, 2, bound);
  }
});

test("a repair that the final healing cut short has no upper bound [slow]", async (t) => {
  const limit = (duration: string, max: string) =>
    run(t, [
      "systems: dynamodb",
      "table: {partitions: 1, stored: 100MB}",
      "topology: {zones: {a: 3, b: 1, c: 1}, placement: fixed}",
      "workload: {rate: 10/s, items: 0}",
      "faults: [{at: 1s, crash: storage-a-1}]",
      `duration: ${duration}`,
      `expect: {metrics: {fullyReplicatedAfter: {max: ${max}}}}`,
    ]);
  t.is((await limit("30s", "20s")).code, 0);
  t.is((await limit("7s", "20s")).code, 2);
  t.is((await limit("7s", "3s")).code, 1);
});

test("a split brain that lasts until the final healing has no upper bound [slow]", async (t) => {
  const limit = async (duration: string) => {
    const { text } = await run(
      t,
      [
        "systems: dynamodb-partition",
        "topology: {leader: a}",
        "faults: [{at: 1s, clock-drift: storage-a, partsPerMillion: -800000}, {at: 2s, isolate: a}]",
        `duration: ${duration}`,
      ],
      "--metrics=splitBrainDuration",
    );
    return text;
  };
  t.regex(await limit("6s"), /splitBrainDuration at least \d/);
  t.regex(await limit("15s"), /splitBrainDuration \d/);
});

test("the longest wait has no upper bound if the end of the workload cuts it off [slow]", async (t) => {
  const file = [
    "systems: dynamodb",
    "workload: {rate: 100/s, writes: 100%}",
    "faults: [{at: 1s, pause: leader, for: 2s}]",
    "duration: 5s",
    "expect: {maxOutage: 500ms}",
  ];
  t.is((await run(t, file)).code, 1);
  t.is((await run(t, file, "--for=1100ms")).code, 2);
});

test("--metrics gives the deadline of availability", async (t) => {
  const { text } = await run(t, ["systems: dynamodb", "duration: 1s"], "--metrics=availability");
  t.regex(text, /availability 100 % served within 1 s/);
});

for (const name of ["streamBacklog", "streamBacklogAge"])
  test(`a limit on ${name} is rejected, because it would not notice a slow consumer`, async (t) => {
    const limit = `expect: {metrics: {${name}: {max: 0}}}`;
    const { code, err } = await run(t, ["systems: dynamodb", "table: {stream: true}", limit]);
    t.is(code, 254);
    t.regex(err, new RegExp(`limit streamLagMax for a slow consumer, or ${name}AtEnd`));
  });

for (const flags of [[], ["--json"], ["--faults=each"], ["gsi-lag"]])
  test(`a misspelled --metrics is a usage error with [${flags}]`, async (t) => {
    const { code, err } = await run(t, ["systems: dynamodb"], "--metrics=failover", ...flags);
    t.is(code, 254);
    t.regex(err, /unknown metric "failover" in --metrics: did you mean failovers\?/);
  });
