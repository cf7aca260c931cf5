import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { measureText } from "../../../properties/metrics/measure-text.ts";
import { shareText } from "../../../sim/parts/text/number-text.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const flatten = (text: string): string => text.replaceAll(/\s+/g, " ");

/** Sweeps three seeds, and checks a metric's row and the worst seed against the single runs. */
async function sweep(t: ExecutionContext, file: string, metric: string, ...flags: string[]) {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  const singles = [];
  for (const seed of ["1", "2", "3"]) {
    const { out } = await type("run", "a.yaml", "--seed", seed, "--no-report", "--json");
    singles.push({ seed, value: 0, unit: "count", ...JSON.parse(out).cases[0].measures[metric] });
  }
  singles.sort((one, other) => other.value - one.value);
  const [worst, median] = singles.map((each) => flatten(measureText(each)));
  const { out } = await type(
    "sweep",
    "a.yaml",
    "--seeds",
    "1..3",
    "--jobs",
    "1",
    "--out",
    "out",
    ...flags,
  );
  const text = flatten(out);
  const { points } = JSON.parse(readFileSync(join(directory, "out/summary.json"), "utf8"));
  t.like(points[0].metrics[metric], { p50: singles[1].value, worst: singles[0].value });
  t.true(new RegExp(` ${median}( [a-z]+)* \\(${worst}\\) `).test(text), out);
  t.true(text.includes(`run a.yaml --seed ${singles[0].seed} `), out);
  t.notRegex(text, /read back|fewer than 100/);
  const affected = singles.filter(({ value }) => value > 0).length;
  // An outage is known only between two bounds.
  const label = metric === "longestOutage" ? "worst: " : "at most ";
  return { text, count: `on ${affected} of 3 seeds (${affected > 1 ? label : ""}${worst})` };
}

test("a sweep counts the seeds whose final reads miss writes [slow]", async (t) => {
  const file = `systems: [cassandra:QUORUM]
topology: { zones: { one: 2, two: 2 }, replicationFactor: 3 }
workload: { rate: 20/s, writes: 100%, keys: 1000 }
faults: [{ at: 10s, outage: two, for: 1min }]
duration: 80s`;
  const { text, count } = await sweep(t, file, "missedByFinalReads");
  t.true(text.includes(`outcome: ▲ Writes missed by the final reads ${count}`), text);
  t.regex(text, /; writes to some keys unavailable on 3 of 3 seeds/);
});

test("a sweep gives the spread of Patroni's outage [slow]", async (t) => {
  const file = `systems: [postgres]
settings: { ttl: 60, loop_wait: 40, retry_timeout: 10 }
workload: { rate: 5/s, writes: 100% }
faults: [{ at: 30s, isolate: primary, for: 2min }]`;
  const { text, count } = await sweep(t, file, "longestOutage");
  t.true(text.includes(`outcome: ▲ Writes unavailable ${count}`), text);
});

test("a sweep states overwritten updates, with and without the fault [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, requests: add-one, keys: 5 }
faults: [{ at: 1s, isolate: eu-west-1, for: 6s }]
duration: 8s`;
  const { text, count } = await sweep(t, file, "overwrittenUpdates", "--baseline");
  t.true(text.includes(`note Updates overwritten ${count}, and on 3 of 3 seeds`), text);
  t.regex(text, /outcome: ✖ Updates overwritten rose from \d+ without faults to \d+ with them/);
});

test("a sweep of a GSI leads with its lag [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 50/s, requests: put, keys: 1000, attributes: { state: 3 }, items: 0 }
faults: [{ at: 1s, isolate: index-leader, for: 4s }]
duration: 6s
expect: { metrics: { indexLagMax: { max: 5s } } }`;
  const { text } = await sweep(t, file, "indexLagMax");
  t.regex(text, /Expectations met on 3 of 3 seeds.* case (index lag max|longest lag), /);
});

test("a study reports an overload that burst capacity hides [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = `systems: [dynamodb]
table: { wcu: 10, rcu: 10 }
workload: { rate: 30/s, writes: 100% }
duration: 2s`;
  writeFileSync(join(directory, "a.yaml"), file);
  const { out } = await type("run", "a.yaml", "--seeds", "1..2", "--jobs", "1", "--no-report");
  t.regex(out, /outcome: ▲ The table cannot sustain the load on 2 of 2 seeds/);
});

async function runFile(t: ExecutionContext, file: string, flags: string) {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  return (await type("run", "a.yaml", "--no-report", ...flags.split(" "))).out;
}

const pause = `systems: [dynamo:R2W2, cassandra:QUORUM]
faults: [{ at: 2s, pause: storage-b, for: 4s }]
duration: 12s`;

const partition = `systems: [dynamodb, dynamo:R1W1]
workload: { rate: 10/s }
faults: [{ at: 1s, partition: [a, [b, c]], for: 5s }]
duration: 7s`;

test("a study of one seed has the table of that run [slow]", async (t) => {
  for (const file of [pause, partition]) {
    const [single, study] = [
      await runFile(t, file, "--seed 1"),
      await runFile(t, file, "--seeds 1..1 --jobs 1"),
    ].map((out) => /^ {2}case .*?\n\n/ms.exec(out)![0]);
    // Only a run has counts for small samples, which also wrap differently.
    const toShare = (_: string, part: number, total: number) => shareText(part / total);
    const listWords = (text = "") =>
      text
        .replace(/(\d+) of (\d+)/g, toShare)
        .split(/\s+/)
        .sort();
    t.deepEqual(listWords(study), listWords(single));
    t.regex(study!, file === pause ? /cassandra:QUORUM .* none seen +no stale/ : /write outage,/);
  }
});

test("a study shows the range of an outage that few requests measured [slow]", async (t) => {
  const file = "systems: [dynamodb]\nfaults: [{ at: 10s, crash: leader, for: 20s }]\nduration: 40s";
  const out = await runFile(t, file, "--vary workload.rate=1/s,10/s --seeds 1..5 --jobs 1");
  t.regex(out, /^ {2}1\/s +301 ms to/m);
  t.regex(out, /outage was 301 ms to 6.52 s at workload.rate=1\/s and 1.92 s to 2.34 s at\s+10\/s/);
  t.notRegex(out, /[≥≤]|at least/);
});

test("the first failure is a broken seed, even if an earlier one is unknown", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 1/s }
faults: [{ at: 10s, crash: leader, for: 20s }]
duration: 40s
expect: { maxOutage: 1s }`;
  const flags = "--seeds 2..3 --jobs 1";
  const { failing } = JSON.parse(await runFile(t, file, `${flags} --json`));
  t.is(failing[0].verdict, "unknown");
  const { seed } = failing.find(({ verdict }: { verdict: string }) => verdict === "broken");
  t.regex(
    await runFile(t, file, flags),
    new RegExp(`first failure: .*\\nreplay: .* --seed ${seed}\\n`),
  );
});

test("a study runs the file's seeds, without the note of a single run", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = { systems: "dynamodb", duration: "1s", seeds: 2, vary: { writeQuorum: [2, 3] } };
  writeFileSync(join(directory, "a.yaml"), JSON.stringify(file));
  const { out, err } = await type("run", "a.yaml", "--no-report", "--jobs", "1");
  t.regex(out, /seeds 1 to 2/);
  t.notRegex(err, /one seed/);
});
