import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, text: string) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), text);
  writeFileSync(join(directory, "f.json"), '[{"at": "1s", "crash": "leader", "for": "8s"}]');
  return (line: string) => type(...line.split(" "));
}

const run = "run a.yaml --seed 1 --no-report --quiet --jobs 1";

const gate = `systems: [mongodb]
workload: { rate: 10/s }
faults: [{ at: 5s, crash: leader, for: 15s }]
duration: 30s
expect: { maxOutage: 2s }`;

test("an unmet expectation fails with every flag [slow]", async (t) => {
  const type = withFile(t, gate);
  for (const flags of [
    "--rate 10/s",
    "--length 30s",
    "--for 15s",
    "--faults random",
    "--faults f.json --length 10s",
    "--pct 2",
    "--main-only",
    "--set client.timeout=20s",
    "--system mongodb",
    "--system mongodb:majority",
    "--system postgres --rate 5/s",
  ]) {
    const { code, out } = await type(`${run} ${flags}`);
    t.is(code, 1, flags);
    t.regex(
      out,
      /verdict: broken — .*"write outage at most 2\ss" fails: the longest write outage/,
      flags,
    );
  }
  for (const command of ["run", "sweep"])
    t.is((await type(`${command} a.yaml --seeds 1..2 --rate 10/s --jobs 1`)).code, 1, command);
});

test("an expectation that a run cannot evaluate makes it unknown [slow]", async (t) => {
  const brief = "workload: { rate: 10/s }\nduration: 2s\nsystems:";
  for (const [file, flags, reason] of [
    [gate, "--length 3s", /before the last fault/],
    [gate, "--for 6s", /no served write .*until the workload ended/],
    [gate, "--writes 0", /no write was acknowledged/],
    [`${brief} mongodb\nexpect: { violated: linearizable }`, "--keys 2", /expected to fail/],
    [`${brief} mongodb`, "--length 1us", /serves.requests.*sent no request/],
    [
      `${brief} dynamodb\ntable: { indexes: [{ partitionKey: a }] }\nexpect: { metrics: { indexLagMax: { max: 5s } } }`,
      "--system mongodb",
      /indexLagMax does not apply to mongodb/,
    ],
  ] as const) {
    const { out } = await withFile(t, file)(`${run} ${flags}`);
    t.regex(out, /verdict: unknown/, flags);
    t.regex(out, reason);
  }
});

test("--system selects the entry with that level, and its expectations", async (t) => {
  const type = withFile(
    t,
    `systems: [cassandra:ALL, { system: cassandra:ONE, expect: { holds: no-stale-reads } }]
workload: { rate: 20/s, keys: 2 }
faults: [{ at: 1s, isolate: a }]
duration: 4s`,
  );
  // Cassandra does not guarantee this check at ONE.
  t.is((await type(`${run} --system cassandra:ONE --rate 20/s`)).code, 1);
  t.is((await type(`${run} --system cassandra:ALL`)).code, 0);
});

test("flags that repeat the file give the same run", async (t) => {
  const type = withFile(
    t,
    'systems: dynamodb\nworkload: { rate: "40/s:1s,10/s", keys: 9, shards: 3 }\nduration: 2s',
  );
  const fingerprint = async (flags: string) =>
    JSON.parse((await type(`run a.yaml --seed 1 --no-report --json${flags}`)).out).fingerprint;
  t.is(await fingerprint(" --system dynamodb --keys 9 --rate 40/s:1s,10/s"), await fingerprint(""));
});

test("no flag removes a system that has an injected bug", async (t) => {
  const type = withFile(
    t,
    "systems: [dynamo, { system: dynamodb, settings: { bug: ack-before-quorum } }]\nduration: 1s",
  );
  for (const flags of ["--rate 20/s", "--main-only", "--system dynamodb"])
    t.is((await type(`${run} ${flags}`)).code, 1, flags);
});
