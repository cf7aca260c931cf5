import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { MeanEstimate, StudyPoint } from "../../../properties/results/study-result.ts";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { propertySeed } from "../../../scripts/seed-properties.js";
import { createTestCli } from "../../commands.test-helper.ts";
import { startServer, until } from "./redis/server.test-helper.ts";

const crash = `systems: [dynamodb-partition]
workload: {rate: 10/s}
faults: [{at: 500ms, crash: leader, for: 3s}]
duration: 4s
`;

function createProject(t: ExecutionContext, text = crash) {
  t.timeout(300_000);
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const cli = createTestCli(t).with({ scenarios });
  const path = (name: string) => join(cli.directory, name);
  writeFileSync(path("a.yaml"), text);
  const run = (line: string) => cli.type(...line.split(" "));
  const read = (name: string) => readFileSync(path(name), "utf8");
  const json = async (line: string) => {
    const { out, err } = await run(`${line} --json`);
    t.not(out, "", err);
    return JSON.parse(out);
  };
  return { cli, path, run, read, json };
}

type Project = ReturnType<typeof createProject>;

const studies = fc.record({
  first: fc.integer({ min: 0, max: 1e6 }),
  count: fc.constantFrom(3, 5),
  vary: fc.constantFrom("leaderLease=2s,3s", "workload.rate=20/s,5/s", "faults.0.for=1s,3s"),
  baseline: fc.boolean(),
  jobs: fc.integer({ min: 1, max: 3 }),
});

/** The 97.5% quantiles of Student's t, by the number of values. */
const studentT: Record<number, number> = { 2: 12.7062, 3: 4.3027, 4: 3.1824, 5: 2.7764 };

/** @param samples the values, followed by the extremes that their bounds allow */
function checkMean(
  t: ExecutionContext,
  name: string,
  actual: MeanEstimate | undefined,
  samples: number[][],
  min = -Infinity,
  max = Infinity,
) {
  const count = samples[0]!.length;
  t.is(actual !== undefined, count > 1, name);
  if (actual === undefined) return;
  const sum = (all: number[]) => all.reduce((a, b) => a + b);
  const isUncertain = !samples.flat().every(Number.isFinite);
  t.is(!!actual.isUncertain, isUncertain, name);
  const ends = samples.slice(0, isUncertain ? 1 : undefined).flatMap((values) => {
    // The variance is half the mean squared difference between two values.
    const variance =
      sum(values.flatMap((a) => values.map((b) => (a - b) * (a - b)))) / (2 * count * (count - 1));
    return [-1, 1].map(
      (sign) => sum(values) / count + sign * studentT[count]! * Math.sqrt(variance / count),
    );
  });
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const margin = (high - low) / 2;
  const expected = {
    mean: sum(samples[0]!) / count,
    low: Math.max(min, low),
    high: Math.min(max, high),
  };
  for (const key of ["mean", "low", "high"] as const)
    t.true(Math.abs(actual[key] - expected[key]) <= margin * 2e-4 + 1e-8, `${key} of ${name}`);
}

/** Compares `out/runs.csv` and the points that `perform` returns with statistics of separate single runs. */
function checkAgainstSingleRuns(
  t: ExecutionContext,
  numRuns: number,
  perform: (project: Project, study: string, jobs: number) => Promise<{ points: StudyPoint[] }>,
) {
  const property = fc.property(studies, async ({ first, count, vary, baseline, jobs }) => {
    const project = createProject(t);
    const study = `a.yaml --seeds ${first}..${first + count - 1} --vary ${vary}`;
    const { points } = await perform(project, baseline ? `${study} --baseline` : study, jobs);
    t.is(points.length, baseline ? 4 : 2);
    const [headings = [], ...rows] = project
      .read("out/runs.csv")
      .trimEnd()
      .split("\n")
      .map((row) => row.replaceAll(/"[^"]*"/g, "").split(","));
    t.is(rows.length, points.length * count);
    const columns = points.map(() => new Map<string, (number | undefined)[][]>());
    for (const [index, point] of points.entries()) {
      const ownRows = rows.filter(
        (row) => row[1] === Object.values(point.values)[0] && row[2] === `${!!point.baseline}`,
      );
      const readColumn = (heading: string) => ownRows.map((row) => row[headings.indexOf(heading)]);
      const flags = `--set ${Object.entries(point.values)[0]!.join("=")}${point.baseline ? " --faults none" : ""}`;
      const singles: RunResult[] = [];
      for (let seed = first; seed < first + count; seed += 1)
        singles.push(await project.json(`run a.yaml --seed ${seed} ${flags} --no-report`));
      const measures = singles.map(({ cases }) => cases[0]!.measures);
      t.is(point.runs, count);
      t.deepEqual(
        readColumn("seed"),
        singles.map(({ seed }) => `${seed}`),
      );
      for (const name of new Set(measures.flatMap(Object.keys))) {
        // A run omits the count of an error that did not occur.
        const isErrorCount = /^(requests|rejectedWith|failedWith|failedWithout)[A-Z]/.test(name);
        const bounds = measures.map((each) => {
          const { value = isErrorCount ? 0 : undefined, lower, upper } = each[name] ?? {};
          const isWide = lower !== undefined && (upper ?? Infinity) > 1.1 * Math.min(lower, value!);
          return isWide ? [lower, upper ?? Infinity] : [value, value];
        });
        const bySeed = bounds.map(([lower]) => lower);
        const values = bySeed.flatMap((each) => each ?? []).sort((a, b) => a - b);
        const metric = point.metrics[name]!;
        const expected = {
          count: values.length,
          min: values[0],
          p50: values[Math.ceil(values.length / 2) - 1],
          max: values.at(-1),
          worst: bySeed[metric.worstSeed - first],
        };
        t.like(metric, expected, `${name} of ${study} with ${flags}`);
        checkMean(
          t,
          name,
          metric.interval,
          [values, bounds.flatMap(([, upper]) => upper ?? [])],
          0,
          metric.unit.startsWith("share") ? 1 : Infinity,
        );
        t.deepEqual(
          readColumn(`${name} (${metric.unit})`),
          bySeed.map((each) => `${each ?? ""}`),
          name,
        );
        columns[index]!.set(name, bounds);
      }
    }
    const checkPairs = (field: "difference" | "addedByFaults", one: number, other: number) => {
      for (const [name, values] of columns[one]!) {
        const reference = columns[other]!.get(name);
        const subtract = (own: number, its: number) =>
          reference!
            .map((each, row) => values[row]![own]! - each[its]!)
            .filter((it) => !Number.isNaN(it));
        if (reference)
          checkMean(t, `${field} of ${name}`, points[one]!.metrics[name]![field], [
            subtract(0, 0),
            subtract(0, 1),
            subtract(1, 0),
          ]);
      }
    };
    checkPairs("difference", points.length / 2, 0);
    if (baseline) for (const index of [0, 2]) checkPairs("addedByFaults", index, index + 1);
  });
  return fc.assert(property, { numRuns, seed: propertySeed, endOnFailure: true });
}

test("a study equals its single runs with any number of jobs [slow]", (t) =>
  checkAgainstSingleRuns(t, 2, async ({ json }, study, jobs) => {
    const result = await json(`run ${study} --jobs ${jobs} --out out`);
    t.deepEqual((await json(`sweep ${study} --jobs ${(jobs % 2) + 1}`)).points, result.points);
    return result;
  }));

test("merged shards of a study equal its single runs [slow]", (t) =>
  checkAgainstSingleRuns(t, 3, async ({ run, json, read }, study, jobs) => {
    const shards = Array.from({ length: jobs + 1 }, (_, index) => jobs + 1 - index);
    for (const shard of shards)
      await run(`sweep ${study} --jobs 1 --shard ${shard}/${shards.length} --out ${shard}`);
    const files = shards.map((shard) => `${shard}/results.jsonl`).join(" ");
    const merged = await json(`merge ${files} --out merged/results.jsonl`);
    await run("stored merged");
    await run(`sweep ${study} --jobs 1 --out out`);
    for (const file of ["results.jsonl", "runs.csv"])
      t.is(read(`merged/${file}`), read(`out/${file}`));
    return merged;
  }));

test("a killed and resumed study equals its single runs [slow]", (t) =>
  checkAgainstSingleRuns(t, 1, async ({ run, read, path }, study) => {
    const line = `run ${study} --out out`;
    const words = [...cliArguments, ...line.split(" ")];
    const child = spawn(process.execPath, words, { cwd: path("."), stdio: "ignore" });
    const exited = once(child, "exit");
    const journal = "out/journal.jsonl";
    await until(() => existsSync(path(journal)) && read(journal).split("\n").length > 2);
    child.kill("SIGKILL");
    await exited;
    t.regex((await run(line)).out, /\nresumed +\d+ runs/);
    return JSON.parse(read("out/summary.json"));
  }));

test("a study on a worker without the file equals its single runs [needs redis-server]", async (t) => {
  const { url } = await startServer(t);
  const end = new AbortController();
  const askedToEnd = async () => void (await once(end.signal, "abort"));
  const remote = createProject(t, "not the same file").cli.with({ askedToEnd });
  const worker = remote.type("work", "--jobs", "1", "--redis", url);
  try {
    await checkAgainstSingleRuns(t, 2, ({ json }, study) =>
      json(`sweep ${study} --redis ${url} --out out`),
    );
    const { run, path } = createProject(t, "systems: [dynamodb]\ntable: t.json\nduration: 1s");
    const table = {
      TableName: "orders",
      BillingMode: "PAY_PER_REQUEST",
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    };
    writeFileSync(path("t.json"), JSON.stringify(table));
    t.regex((await run(`sweep a.yaml --redis ${url}`)).err, /a\.yaml refers to a table file/);
  } finally {
    end.abort();
    await worker;
  }
});

for (const command of ["run", "sweep"])
  test(`${command} prints a failing study in 410 words, and its worst seed replays [slow]`, async (t) => {
    const text = `${crash}seeds: 3\nexpect: {maxOutage: 2.3s}\nvary: {leaderLease: [2s, 2.5s, 3s]}`;
    const { run, json, read } = createProject(t, text);
    const { code, out } = await run(`${command} a.yaml --baseline --jobs 1 --out out`);
    t.is(code, 1);
    t.true(out.split(/\s+/).length <= 410, out);
    t.regex(out, /(note +|outcome: ▲ )Writes unavailable on 3 of 3 seeds/);
    t.is(read("out/runs.csv").trimEnd().split("\n").length, 1 + 3 * 3 * 2);
    const points: StudyPoint[] = JSON.parse(read("out/summary.json")).points;
    const single = await json(`${/worst seed: npx quorate (.*)/.exec(out)![1]} --no-report`);
    const longest = Math.max(...points.map(({ metrics }) => metrics.longestOutage!.max));
    t.is(single.cases[0].measures.longestOutage.value, longest);
  });

test("a failure is shrunk with the values of its point [slow]", async (t) => {
  const text = `systems: [cassandra:ONE]
workload: {rate: 20/s, keys: 2}
faults: [{at: 200ms, isolate: leader-zone, for: 1ms}]
duration: 2s
expect: {holds: linearizable}`;
  const { run } = createProject(t, text);
  const { out } = await run("run a.yaml --seeds 1..2 --vary faults.0.for=1s,1.5s");
  const [, replay = out] = /npx quorate (replay .*)/.exec(out) ?? [];
  t.regex((await run(`${replay} --quiet`)).out, /^reproduced/);
});

test("run --seeds stores a study unless --no-report is given, and keeps a foreign runs.csv [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const run = (...flags: string[]) => type("run", "all-well", "--seeds", "1..1", ...flags);
  const { err } = await run("--no-report", "--metrics", "streamLagMax");
  t.regex(err, /no run measured streamLagMax/);
  t.deepEqual(readdirSync(directory), []);
  await run("--out", "out");
  t.is((await run("--out", "out")).err, "");
  const csv = join(directory, "out/runs.csv");
  t.regex(readFileSync(csv, "utf8"), /\nall-well,/);
  rmSync(join(directory, "out/.quorate-sweep.json"));
  writeFileSync(csv, "mine");
  t.regex((await run("--out", "out")).err, /runs\.csv was not written by a study/);
  t.is(readFileSync(csv, "utf8"), "mine");
});

test("a study rejects flags that it cannot follow", async (t) => {
  const { run } = createProject(t);
  t.regex((await run("run a.yaml --baseline --bill")).err, /--bill applies to a single run/);
  t.regex((await run("sweep a.yaml --baseline --guided")).err, /--guided chooses different/);
});

test("results of an earlier release get no metrics", async (t) => {
  const { json, path } = createProject(t);
  writeFileSync(
    path("old"),
    readFileSync(new URL("../../test/released/0.3.0/one.jsonl", import.meta.url)),
  );
  const { runs, points, outcome } = await json("merge old");
  t.true(runs > 0);
  t.deepEqual([points, outcome], [undefined, undefined]);
});
