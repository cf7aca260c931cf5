/** An expectation, or a value that the file happens to have, must not change what is judged. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function run(t: ExecutionContext, file: string, ...flags: string[]) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "f.yaml"), file);
  const command = ["run", "f.yaml", "--seed", "1", "--no-report", "--json", ...flags];
  const { code, out, err } = await cli.type(...command);
  t.not(out, "", err);
  return { code, fingerprint: JSON.parse(out).fingerprint };
}

const standby = "systems: [postgres:local]\nsettings: { standbyReads: on, applyDelay: 500ms }";
const secondary = "systems: [mongodb:w:1]\nsettings: { readPreference: secondary }";
const readBack = (keys = "") =>
  `workload: { rate: 30/s, writes: 100%, keys: 5, readBack: { after: 0ms }, ${keys} }\nduration: 1s`;

for (const [name, system] of Object.entries({ standby, secondary }))
  for (const check of ["no-stale-reads", "linearizable"])
    test(`${check} fails on a lagging ${name}, in the run that has no expectation [check]`, async (t) => {
      const plain = await run(t, `${system}\n${readBack()}`);
      const judged = await run(t, `${system}\n${readBack()}\nexpect: { holds: ${check} }`);
      t.deepEqual([plain.code, judged.code], [0, 1]);
      t.is(judged.fingerprint, plain.fingerprint);
    });

test("a limit on strong reads does not take the reads of another expectation to the primary", async (t) => {
  const file = `${secondary}\n${readBack()}`;
  const expect = "{ holds: no-stale-reads, metrics: { strongReadLatencyP99: { max: 10s } } }";
  const { fingerprint } = await run(t, file);
  t.like(await run(t, `${file}\nexpect: ${expect}`), { code: 1, fingerprint });
});

for (const [name, system, keys, check] of [
  ["reads from the primary", "systems: [postgres:local]", "", "no-stale-reads"],
  [
    "a check of strong reads",
    standby.replace(":local", ":on"),
    "strongReads: 50%",
    "strong-reads-linearizable",
  ],
  [
    "remote_apply on all standbys",
    "systems: [postgres:remote_apply]\nsettings: { standbyReads: on, synchronousStandbys: 2 }",
    "",
    "no-stale-reads",
  ],
  [
    "primaryPreferred",
    "systems: [mongodb]\nsettings: { readPreference: primaryPreferred }",
    "",
    "no-stale-reads",
  ],
] as const)
  test(`a correct use still passes: ${name}`, async (t) => {
    t.is((await run(t, `${system}\n${readBack(keys)}\nexpect: { holds: ${check} }`)).code, 0);
  });

test("a demonstration's limit applies to --set, whatever the file's own value was [slow]", async (t) => {
  for (const lease of ["2s", "2100ms"]) {
    const file = `demonstration: true
systems: dynamodb-partition
settings: { leaderLease: ${lease} }
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, crash: leader }]
duration: 12s
expect: { maxOutage: 4s }
answer: Writes stopped for {longestOutage}.`;
    t.is((await run(t, file)).code, 0);
    t.is((await run(t, file, "--set", "leaderLease=7s")).code, 1, lease);
  }
});

test("a profile from --set replaces the file's delays, but not those from --set [slow]", async (t) => {
  const hash = async (settings: string, ...changes: string[]) => {
    const file = `systems: dynamodb
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 20/s }
duration: 1s
settings: { ${settings} }`;
    return (await run(t, file, ...changes.flatMap((each) => ["--set", each]))).fingerprint;
  };
  const own = "gsiDelayP99: 80ms, gsiMaxDelay: 100ms";
  t.is(await hash(own, "lagProfile=measured"), await hash("lagProfile: measured"));
  t.is(await hash(own, "lagProfile=conservative"), await hash(""));
  t.is(
    await hash(own, "gsiDelay=2ms", "lagProfile=measured"),
    await hash("lagProfile: measured, gsiDelay: 2ms"),
  );
  t.not(await hash(`lagProfile: measured, ${own}`), await hash("lagProfile: measured"));
});
