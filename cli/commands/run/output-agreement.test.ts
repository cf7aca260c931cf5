/** Every output of a run must state the figures that an independent count of its history gives. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import type { Attempt } from "../../test/file-fuzzer/recount.test-helper.ts";
import {
  countAcknowledged,
  countMissing,
  countRequests,
  listAcknowledgments,
  listItems,
  measureSurplus,
  type RequestCounts,
  readAttempts,
  requestResults,
  sumOver,
} from "./history-counts.test-helper.ts";
import {
  createCatalogCli,
  extractText,
  runAndStore,
  type StoredRun,
} from "./stored-run.test-helper.ts";

interface Draw {
  readonly command: string;
  readonly files: Record<string, string>;
  /** Each put of the workload writes the value that it read, plus one. */
  readonly isReadModifyWrite?: boolean;
  /** The period in µs in which zone a has a primary that is later replaced. */
  readonly isolation?: readonly [from: number, until: number];
  /** The value of `--max-throttled`, in percent. */
  readonly maxThrottled?: number;
}

const seeds = fc.integer({ min: 1, max: 1e6 });

/** The faults start after 1 s. A fault without `for` lasts until the workload ends. */
const faults = (...kinds: readonly object[]) =>
  fc.constantFrom(...kinds).map((fault) => [{ at: "1s", ...fault }]);
const disruptions = [
  { crash: "leader", for: "2s" },
  { isolate: "leader-zone" },
  { isolate: "c", for: "2s" },
  { "packet-loss": "20%", for: "2s" },
  { pause: "leader", for: "2s" },
];
const anyFaults = fc.oneof({ arbitrary: faults(...disruptions), weight: 5 }, fc.constant([]));

interface FileOptions {
  readonly seconds?: number;
  readonly rate?: number;
  readonly keys?: number;
  readonly topology?: object;
  readonly faults?: fc.Arbitrary<readonly object[]>;
}

function drawFile(
  system: string,
  requestMixes: readonly string[],
  options: FileOptions = {},
): fc.Arbitrary<Draw> {
  const { seconds = 4, rate = 20, topology } = options;
  return fc
    .record({
      seed: seeds,
      requests: fc.constantFrom(...requestMixes),
      keys: options.keys === undefined ? fc.constantFrom(2, 20) : fc.constant(options.keys),
      faults: options.faults ?? anyFaults,
    })
    .map(({ seed, requests, keys, faults }) => {
      const sortKeys = requests.includes("query") ? 3 : undefined;
      const workload = { rate: `${rate}/s`, requests, keys, sortKeys };
      const file = { systems: [system], topology, workload, faults, duration: `${seconds}s` };
      return {
        command: `drawn.json --seed ${seed}`,
        files: { "drawn.json": JSON.stringify(file) },
        isReadModifyWrite: requests === "read-then-put",
      };
    });
}

/** The table has too little capacity for its workload. */
const drawTable = (...requestMixes: readonly string[]): fc.Arbitrary<Draw> =>
  fc
    .record({
      seed: seeds,
      requests: fc.constantFrom(...requestMixes),
      reads: fc.constantFrom("strong", "eventual"),
      capacity: fc.integer({ min: 2, max: 10 }),
      maxThrottled: fc.constantFrom(1, 50, 100),
    })
    .map(({ seed, requests, reads, capacity, maxThrottled }) => ({
      // A rate that changes is not continued for a day, so the exit code depends on this run alone.
      command: [
        `my-table --seed ${seed} --rate 40/s:2s,1/s:1s --keys 10 --requests ${requests}`,
        ...(/\bget|query/.test(requests) ? [`--reads ${reads}`] : []),
        ...(requests.includes("query") ? ["--sort-keys 3"] : []),
        `--wcu ${capacity} --rcu ${capacity} --max-throttled ${maxThrottled}%`,
      ].join(" "),
      files: {},
      isReadModifyWrite: requests === "read-then-put",
      maxThrottled,
    }));

/** Only catalog scenarios have interactive transactions. */
const drawInteractive = (system: string): fc.Arbitrary<Draw> =>
  fc.record({ seed: seeds, faults: faults(...disruptions) }).map(({ seed, faults }) => ({
    command: `write-skew --system ${system} --faults faults.json --seed ${seed}`,
    files: { "faults.json": JSON.stringify(faults) },
  }));

const formatCount = (count: number): string => count.toLocaleString("en-US");

/** Returns the number in the first match, or 0 if the text has no such statement. */
const findNumber = (text: string, pattern: RegExp): number =>
  Number(pattern.exec(text)?.[1]?.replaceAll(",", "") ?? 0);

/** Returns the values of a row in the page's summary. */
function readSummaryRow({ folder }: StoredRun, name: string): string {
  const html = readFileSync(join(folder, "report.html"), "utf8");
  return extractText(new RegExp(`<dt>${name}</dt>(.*?)<dt>`).exec(html)?.[1] ?? "");
}

function assertRequests(t: ExecutionContext, run: StoredRun, expected: RequestCounts): void {
  const [{ facts, measures }] = run.result.cases as [CaseResult];
  const { total, served, failures } = facts!.requests!;
  t.deepEqual([total, served], [expected.total, expected.served]);
  t.is(measures.requests?.value, expected.total);
  t.is(measures.requestsServed?.value, expected.served / expected.total);
  t.is(measures.requestsThrottled?.value ?? 0, expected.throttled);

  const [row = ""] =
    / requests [\d,]+ of [\d,]+ served(, [\d,]+ [a-z ]*[a-z]( \(.*?\))?)*/.exec(run.text) ?? [];
  t.regex(row, new RegExp(` ${formatCount(expected.served)} of ${formatCount(expected.total)} `));
  const pageRow = readSummaryRow(run, "requests");
  for (const [word, count] of Object.entries(expected.words)) {
    for (const text of [row, pageRow])
      t.is(findNumber(text, new RegExp(`([\\d,]+) ${word}\\b`)), count, `${word} in "${text}"`);
  }
  for (const name of requestResults) {
    const count = expected[name];
    if (name === "served") continue;
    const matching = failures.filter(({ cause }) => cause === name);
    t.is(
      sumOver(matching, (each) => each.count),
      count,
      `${name} in results.json`,
    );
  }
}

/** Returns the number of writes or updates that the history proves to be lost. */
function assertLosses(
  t: ExecutionContext,
  run: StoredRun,
  attempts: readonly Attempt[],
  { isReadModifyWrite, isolation }: Draw,
): number {
  const items = listItems(attempts);
  const [{ facts, measures }] = run.result.cases as [CaseResult];
  const { acknowledged, losses } = facts!.writes;
  const countLoss = (kind: string): number => losses.find((each) => each.kind === kind)?.count ?? 0;
  t.is(acknowledged, sumOver(items, countAcknowledged));
  const read = items.filter(({ finalValues }) => finalValues !== undefined);
  const missing = sumOver(read, countMissing);
  // The final reads do not show a rolled-back write that a later one replaced.
  const lostWrites = isolation ? listAcknowledgments(attempts, "a", ...isolation).length : missing;
  t.is(measures.lost?.value, lostWrites, "the metric lost");
  t.is(countLoss(isolation ? "rolled-back" : "missing"), lostWrites, "lost writes");
  const lostUpdates = isReadModifyWrite
    ? sumOver(read, (item) => Math.max(0, -measureSurplus(item)))
    : 0;
  if (isReadModifyWrite && read.length === items.length)
    t.is(countLoss("lost-updates"), lostUpdates > lostWrites ? lostUpdates : 0, "lost updates");

  const summary = readSummaryRow(run, "data loss");
  for (const text of [/ data loss .*? consistency /.exec(run.text)?.[0] ?? "", summary]) {
    t.is(findNumber(text, /([\d,]+) writes? lost/), lostWrites, text);
    t.is(findNumber(text, /([\d,]+) updates? lost/), countLoss("lost-updates"), text);
  }
  if (missing + lostUpdates > 0) {
    t.regex(run.outcome, /✖.* lost/);
    t.notRegex(`${run.text} ${summary}`, /none lost|no acknowledged writes lost/i);
  }
  return Math.max(missing, lostUpdates);
}

/** Runs one draw twice, for the terminal and for `--json`, and returns what its history contains. */
async function checkDraw(t: ExecutionContext, draw: Draw) {
  const { command, files, maxThrottled } = draw;
  const cli = createCatalogCli(t, files);
  const run = await runAndStore(cli, command);
  const attempts = readAttempts(run.folder);
  const counts = countRequests(attempts);
  assertRequests(t, run, counts);
  const lost = assertLosses(t, run, attempts, draw);

  const printed = await cli.type("run", ...command.split(" "), "--json", "--no-report");
  const json = JSON.parse(printed.out) as StoredRun["result"];
  const [stored] = run.result.cases as [CaseResult];
  t.like(json.cases[0], { facts: stored.facts, measures: stored.measures });
  const { servedShare, throttledShare = 0 } = json.outcome!.cases[0]!.availability!;
  t.deepEqual(
    [servedShare, throttledShare],
    [counts.served / counts.total, counts.throttled / counts.total],
  );

  const exceedsLimit = 100 * counts.throttled > (maxThrottled ?? 100) * counts.total;
  if (maxThrottled !== undefined) {
    t.is(json.capacity?.throttledShare, throttledShare);
    t.is(json.verdict, exceedsLimit ? "broken" : "holds");
  }
  const code = { holds: 0, broken: 1, unknown: 2 }[json.verdict];
  t.deepEqual([run.code, printed.code], [code, code], "exit codes");
  const { words: _, ...totals } = counts;
  return { ...totals, lost, exceedsLimit: Number(exceedsLimit) };
}

/** Checks N draws of each arbitrary, and returns the sums of their counts. */
async function checkDraws(t: ExecutionContext, kinds: readonly fc.Arbitrary<Draw>[], n: number) {
  const { seed = 1 } = fc.readConfigureGlobal();
  const samples = kinds.map((kind, index) =>
    fc.sample(fc.noBias(kind), { seed: seed + index, numRuns: n }),
  );
  const draws = (await Promise.all(samples)).flat();
  const sums: Record<string, number> = {};
  for (const draw of draws) {
    const counts = await checkDraw(t, draw).catch((error: unknown) => {
      t.log(draw);
      throw error;
    });
    for (const [name, count] of Object.entries(counts)) sums[name] = (sums[name] ?? 0) + count;
  }
  t.log(draws.length, "runs", sums);
  return sums;
}

test("all outputs agree with the history about throttled, failed and lost requests [slow]", async (t) => {
  const sums = await checkDraws(
    t,
    [
      drawTable("transact-put"),
      drawFile("postgres", ["read-then-put"], {
        seconds: 2,
        rate: 150,
        keys: 1,
        faults: faults({ crash: "leader" }),
      }),
    ],
    1,
  );
  for (const name of ["served", "throttled", "failed", "lost"]) t.true(sums[name]! > 0, name);
});

test("all outputs agree with the history for every database, request type and fault [slow]", async (t) => {
  const plain = ["get=1,put=1", "put"];
  const basic = [...plain, "read-then-put"];
  const all = [...basic, "add-one", "transact-put", "transact-add-one"];
  const queries = "query=1,put=1";
  // A failover takes over 10 s. The history has final reads of at most 400 keys.
  const rollback = {
    seconds: 16,
    keys: 400,
    topology: { leader: "a" },
    faults: faults({ isolate: "leader-zone" }),
  };
  const sums = await checkDraws(
    t,
    [
      drawTable("put", "get=1,put=1", queries),
      drawTable("add-one", "read-then-put"),
      drawTable("transact-put", "transact-get=1,transact-add-one=1"),
      drawFile("dynamodb:strong", all),
      drawFile("dynamodb:eventual", plain),
      drawFile("dynamo", basic),
      drawFile("cassandra:ONE", plain),
      drawFile("cassandra:QUORUM", [...basic, "put=3,transact-put=1"]),
      drawFile("mongodb:majority", [...all, queries]),
      drawFile("mongodb:w:1+local", [...plain, "add-one", queries]),
      drawFile("mongodb:w:1+local", ["put"], rollback).map((draw) => ({
        ...draw,
        isolation: [1e6, 16e6],
      })),
      drawFile("postgres:on", all),
      drawFile("mysql", [queries, "add-one"]),
      drawInteractive("postgres"),
      drawInteractive("mongodb"),
    ],
    4,
  );
  for (const name of ["served", "throttled", "aborted", "failed", "lost", "exceedsLimit"])
    t.true(sums[name]! > 0, name);
});

const comparedFiles = {
  "a rollback on MongoDB": {
    file: { systems: ["mongodb:w:1+local"], faults: [{ at: "2s", isolate: "leader-zone" }] },
    nonzero: ["longestOutage", "minorityOutage", "failovers", "acknowledgedRolledBack"],
  },
  "a rollback on PostgreSQL": {
    file: {
      systems: ["postgres:local"],
      faults: [{ at: "2s", isolate: "leader-zone" }],
      duration: "50s",
    },
    nonzero: ["longestOutage", "failovers", "acknowledgedRolledBack"],
  },
  "retried increments on DynamoDB": {
    file: {
      systems: ["dynamodb"],
      client: { timeout: "1s" },
      topology: { transport: "datagrams" },
      workload: { rate: "20/s", requests: "add-one", keys: 1 },
      faults: [
        { at: "1s", "packet-loss": "10%", for: "6s" },
        { at: "10s", crash: "leader" },
      ],
    },
    nonzero: ["longestOutage", "failovers", "appliedTwice"],
  },
};

for (const [title, { file, nonzero }] of Object.entries(comparedFiles)) {
  test(`run and compare report the same figures for ${title} [slow]`, async (t) => {
    const scenario = { workload: { rate: "20/s" }, duration: "20s", ...file };
    const cli = createCatalogCli(t, { "both.json": JSON.stringify(scenario) });
    for (const seed of ["1", "2"]) {
      const options = ["both.json", "--seed", seed, "--json", "--no-report"];
      const run = JSON.parse((await cli.type("run", ...options)).out) as StoredRun["result"];
      const comparison = JSON.parse((await cli.type("compare", ...options, "--jobs", "1")).out);
      const [compared] = Object.values(comparison.systems) as [Record<string, number>];
      const { outage, minorityOutage, leadership, writes } = run.cases[0]!.facts!;
      const figures: Record<string, number | undefined> = {
        longestOutage: (outage!.until - outage!.from) / 1_000,
        minorityOutage: minorityOutage && (minorityOutage.until - minorityOutage.from) / 1_000,
        failovers: leadership?.failovers,
        acknowledgedRolledBack: writes.losses.find(({ kind }) => kind === "rolled-back")?.count,
        appliedTwice: writes.appliedTwice,
      };
      for (const [name, value] of Object.entries(figures))
        t.is(compared[name], value, `${name} on seed ${seed}`);
      for (const name of nonzero) t.true(figures[name]! > 0, `${name} on seed ${seed}`);
    }
  });
}
