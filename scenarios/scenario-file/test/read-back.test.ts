import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { compare } from "../../comparison/compare.ts";
import { estimateRunSize } from "../../engine/run-size.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { scenario } from "../../engine/scenario.ts";
import { findMinimalRun } from "../../engine/shrinking/minimal-run.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { runEachSystem, runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const file = (systems: string, workload: string, rest = "duration: 2s") =>
  `systems: [${systems}]\nworkload: { keys: 1G, items: 0, ${workload} }\n${rest}`;
const emailTable = "table: { indexes: [{ name: by-email, partitionKey: email }] }";
const isRead = ({ kind }: Operation) => kind === "get" || kind === "query";
const getRegion = ({ item }: Operation) => item!.table!.split(":")[0];

/** Lists the items whose writes were acknowledged early enough, with the times of their reads. */
const listDueReads = (attempts: readonly Operation[], after: number) =>
  attempts
    .filter((each) => !isRead(each) && each.outcome === "ok" && each.completed! + after < ms(2_000))
    .flatMap((each) =>
      (each.parts?.filter(({ kind }) => kind !== "get") ?? [each]).map(
        ({ key }) => `${key} ${each.completed! + after}`,
      ),
    )
    .sort();

test("every acknowledged write is read once, after exactly the delay [slow]", async (t) => {
  const workloads = [
    [
      "dynamodb, dynamo, cassandra, mongodb, postgres",
      "requests: { put: 2, add-one: 1, delete: 1 }",
    ],
    ["dynamodb", "requests: put, batch: 5"],
    ["dynamodb", "requests: transact-put"],
    ["postgres", "requests: interactive-transaction"],
  ] as const;
  for (const [systems, requests] of workloads) {
    const text = file(systems, `rate: 20, ${requests}, readBack: { after: 30ms }`);
    for (const { name, attempts, failures } of await runEachSystem(text)) {
      const reads = attempts.filter(isRead).map(({ key, invoked }) => `${key} ${invoked}`);
      t.true(reads.length > 20, name);
      t.deepEqual(reads.sort(), listDueReads(attempts, ms(30)), `${name}, ${requests}`);
      t.deepEqual(failures, []);
    }
  }
});

test("the delay does not change the other requests", async (t) => {
  const listWrites = async (readBack: string) => {
    const text = file("dynamodb", `writes: 1, strongReads: 50%, readBack: { after: ${readBack} }`);
    const { attempts } = (await runEachSystem(text))[0]!;
    t.is(new Set(attempts.filter(isRead).map((each) => each.consistency)).size, 2);
    return attempts.filter((each) => !isRead(each)).map(({ key, invoked }) => [key, invoked]);
  };
  t.deepEqual(await listWrites("0ms"), await listWrites("500ms"));
});

test("reads at once are stale at weak levels, and fresh at strong ones [slow]", async (t) => {
  const weak = "dynamodb:eventual, dynamo:R1W1, cassandra:ONE";
  const text = file(
    `${weak}, dynamodb:strong, cassandra:QUORUM`,
    "rate: 200, writes: 1, readBack: { after: 0ms }",
  );
  const shares = (await runEachSystem(text)).map(({ metric }) => metric("staleReads") > 0);
  t.deepEqual(shares, [true, true, true, false, false]);
});

test("the workload's index is queried for the written key, and a delete gets a get [slow]", async (t) => {
  const workload =
    "rate: 30, requests: { put: 4, delete: 1 }, index: by-email, readBack: { after: 1s }";
  const text = file(
    "dynamodb, cassandra, mongodb, postgres",
    workload,
    `${emailTable}\nduration: 2s`,
  );
  for (const { name, attempts, metric } of await runEachSystem(text)) {
    const early = attempts.filter(({ completed }) => completed! < ms(1_000));
    const count = (list: readonly Operation[], kind: string) =>
      list.filter((it) => it.kind === kind).length;
    t.is(count(attempts, "query"), count(early, "put"), name);
    t.is(count(attempts, "get"), count(early, "delete"), name);
    t.true(
      attempts.every(({ page }) => page?.items.length !== 0),
      name,
    );
    t.is(metric("indexQueriesMissingItems"), 0);
  }
});

test("a stale query of an LSI is not blamed on the lag of the table's GSI [slow]", async (t) => {
  const indexes = "[{ name: gsi, partitionKey: title }, { name: lsi, sortKey: language }]";
  const rest = `table: { partitionKey: id, sortKey: part, indexes: ${indexes} }\nduration: 2s`;
  for (const index of ["gsi", "lsi"]) {
    const workload = `rate: 50, requests: put, index: ${index}, readBack: { after: 0ms }`;
    const [result] = simulate(await parseScenario(file("dynamodb", workload, rest))).cases;
    t.true(result!.metrics!.staleQueries! > 0);
    const output = JSON.stringify([
      describeCaseOutcome(result!).consistency,
      result!.facts!.incidents,
    ]);
    t.is(output.includes("updated asynchronously"), index === "gsi");
  }
});

test("a remote client reads in another Region, also across a network partition [slow]", async (t) => {
  const run = async (faults: string) => {
    const rest = `table: { regions: [us-east-1, eu-west-1], allRegions: true }\nduration: 8s\n${faults}`;
    const workload = "rate: 10, writes: 1, reads: strong, readBack: { after: 4s, remote: true }";
    return (await runEachSystem(file("dynamodb", workload, rest)))[0]!;
  };
  const { attempts, metric } = await run("");
  t.is(metric("staleReads"), 0);
  for (const read of attempts.filter(isRead))
    t.not(getRegion(read), getRegion(attempts.find(({ item }) => item!.key === read.item!.key)!));
  const divided = await run("faults: [{ at: 0s, partition: [us-east-1, eu-west-1] }]");
  t.is(divided.metric("staleReads"), 1);
});

test("the stale GSI reads agree with the published study [slow]", async (t) => {
  // The study's client adds 4.1 ms. The tolerance is that of docs/validation.md, a factor of two.
  for (const [wait, published] of [
    [0, 0.0346],
    [10, 0.0047],
    [100, 0.0028],
  ] as const) {
    const workload = `rate: 400, requests: put, index: by-email, attributes: { email: 1G }, readBack: { after: ${wait + 4.1}ms }`;
    const rest = `${emailTable}\nsettings: { lagProfile: measured }\nduration: 25s`;
    const { metrics } = simulate(await parseScenario(file("dynamodb", workload, rest))).cases[0]!;
    const ratio = metrics!.indexQueriesMissingItems! / published;
    t.true(ratio > 0.5 && ratio < 2, `${wait} ms: ${ratio}`);
  }
});

test("a read preference applies to the reads", async (t) => {
  const rest = "settings: { readPreference: secondary }\nduration: 2s";
  const { result } = await runFile(
    file("mongodb:w:1", "writes: 1, readBack: { after: 0ms }", rest),
  );
  t.true(result.cases[0]!.measures.staleReads!.value > 0);
});

test("the size of a run and its limit count the reads", async (t) => {
  const parsed = await parseScenario(
    file("dynamodb", "rate: 100, writes: 0.25, readBack: { after: 0ms }"),
  );
  const { assembled } = prepare(parsed, { seed: 1, changes: {} })[0]!;
  t.is(estimateRunSize(assembled).requests, 250);
  const long = (readBack: string) =>
    parseScenario(file("dynamodb", `rate: 1000, writes: 1${readBack}`, "duration: 25min"));
  t.is((await long("")).file!.sizeError, undefined);
  t.regex((await long(", readBack: { after: 0ms }")).file!.sizeError!.reason, /about 3,000,000/);
});

test("a plan says that it cannot count the reads", async (t) => {
  const rest = "table: { wcu: 100, rcu: 100 }\nduration: 2s";
  const { result } = await runFile(file("dynamodb", "rate: 20, readBack: { after: 0ms }", rest));
  t.regex(JSON.stringify(result), /a plan does not count the reads of readBack/);
});

test("a failure shrinks to one write and its read [slow]", async (t) => {
  for (const remote of [false, true]) {
    const workload = `writes: 1, readBack: { after: 0ms, remote: ${remote} }`;
    const rest = "duration: 2s\nexpect: { holds: no-stale-reads }";
    const parsed = await parseScenario(file("dynamodb:eventual", workload, rest));
    const why = findMinimalRun(parsed, simulate(parsed), { changes: {}, budget: 500_000 })!;
    t.is(why.requests.length, 2);
  }
});

test("compare times the reads from each database's own acknowledgments [slow]", async (t) => {
  const workload = "rate: 200, writes: 1, reads: eventual, readBack: { after: 0ms }";
  const built = await parseScenario(file("dynamodb-partition", workload));
  const { system, workload: load = built.workload! } = built.cases[0]!;
  const { topology, duration } = built;
  const inCode = scenario({
    name: "in-code",
    topology,
    workload: load,
    duration,
    cases: [{ system, expect: [] }],
  });
  const contenders = ["ONE", "QUORUM"].map((level) => ({
    name: level,
    system: cassandra({ writeConsistency: "QUORUM" }),
    level: { reads: level, writes: level },
  }));
  for (const each of [built, inCode]) {
    const { systems } = compare(each, contenders, { seed: 1 });
    t.deepEqual(
      systems.map(({ figures }) => figures.staleReads!.value > 0),
      [true, false],
    );
  }
});

test("a read-back that cannot happen is rejected", async (t) => {
  const rejections = [
    ["readBack: {}", /readBack has no "after"/],
    ["readBack: { after: 2s }", /waits 2s, but the workload ends at 2s/],
    ["readBack: { after: 0ms, remot: true }", /did you mean remote/],
    ["writes: 0, readBack: { after: 0ms }", /readBack has no effect.*no writes/],
    ["clients: 1, readBack: { after: 0ms, remote: true }", /needs clients in two zones/],
  ] as const;
  for (const [workload, message] of rejections)
    await t.throwsAsync(runFile(file("dynamodb", workload)), { message });
});

test("the visibility curve counts the items that a query of the index did not find [slow]", async (t) => {
  const workload = "rate: 50, requests: put, index: by-email, readBack: { after: 10ms }";
  const text = file("dynamodb", workload, `${emailTable}\nduration: 2s`);
  const { staleness, facts } = simulate(await parseScenario(text), { seed: 1 }).cases[0]!;
  const { total, incomplete } = facts!.queries![0]!;
  const [, items, current] = staleness!.find(({ reads }) => reads === "index")!.visibility[0]!;
  t.true(incomplete > total / 4);
  t.deepEqual([items, items - current], [total, incomplete]);
});

const statusTable = "table: { indexes: [{ name: by-status, partitionKey: status }] }";
const byStatus = "rate: 40, requests: put, index: by-status, attributes: { status: 3 }";
const lagging = "settings: { standbyReads: on, applyDelay: 200ms }";

test("a figure counts only the write that is read back, and a check counts all [slow]", async (t) => {
  const setups = [
    ["dynamodb", `keys: 1000, ${byStatus}`, statusTable, "staleQueries"],
    ["dynamodb", `keys: 2, ${byStatus}`, statusTable, "staleQueries"],
    ["dynamodb", `keys: 1000, batch: 2, ${byStatus}`, statusTable, "staleQueries"],
    ["postgres", "keys: 5, rate: 20, writes: 1", lagging, "staleReads"],
  ] as const;
  for (const [system, workload, rest, metric] of setups) {
    const run = async (after: string) => {
      const text = `systems: [${system}]
workload: { ${workload}, readBack: { after: ${after} } }
${rest}
duration: 3s
expect: { holds: no-stale-reads, metrics: { ${metric}: { max: 0 } } }`;
      const { measures, properties } = simulate(await parseScenario(text), { seed: 1 }).cases[0]!;
      const find = (field: "name" | "metric", value: string) =>
        properties.find((each) => each[field] === value)!.verdict;
      return [measures[metric]!.value > 0, find("metric", metric), find("name", "no-stale-reads")];
    };
    t.deepEqual(await run("1500ms"), [false, "holds", "broken"], workload);
    t.deepEqual(await run("0ms"), [true, "broken", "broken"], workload);
  }
});

test("each read names the write that it reads back [slow]", async (t) => {
  for (const [system, requests] of [
    ["dynamodb", "put, batch: 5"],
    ["dynamodb", "transact-put"],
    ["postgres", "interactive-transaction"],
  ] as const) {
    const workload = `rate: 10, requests: ${requests}, readBack: { after: 30ms, remote: true }`;
    const { attempts } = (await runEachSystem(file(system, workload)))[0]!;
    for (const { key, readsBack } of attempts.filter(isRead)) {
      const write = attempts.find(({ request }) => request === readsBack)!;
      t.true(write.outcome === "ok" && (write.parts ?? [write]).some((it) => it.key === key));
    }
  }
});
