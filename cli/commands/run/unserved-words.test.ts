/** A request that was not served is called what it was, in every part of the output. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { runFile } from "../../test/file-fuzzer/file-run.test-helper.ts";
import { checkUnservedWords } from "../../test/file-fuzzer/unserved-oracle.test-helper.ts";

async function run(t: ExecutionContext, file: string, ...flags: string[]) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "f.yaml"), file);
  const { code, out, err } = await cli.type("run", "f.yaml", ...flags);
  t.true(code < 2, out + err);
  const read = (name: string) => readFileSync(join(cli.directory, name), "utf8");
  return { code, out, text: out.replaceAll(/\s+/g, " "), read };
}

const once = ["--seed", "1", "--no-report"];
const failover = {
  systems: "mongodb:majority",
  workload: { rate: "10/s", writes: "100%" },
  faults: [{ at: "2s", crash: "leader" }],
  duration: "8s",
};
const withKeys = (keys: object) => JSON.stringify({ ...failover, ...keys });

test("requests that waited for a failover are not called failed", async (t) => {
  const { text } = await run(t, withKeys({}), ...once);
  t.regex(text, /served, \d+ still waiting when the workload ended;/);
  t.regex(text, /outcome: .* % of requests still waiting when the workload ended/);
  t.notRegex(text, /(\d|requests) failed/);
  const both = await run(t, withKeys({ systems: ["dynamodb", failover.systems] }), ...once);
  t.regex(both.text, /not served .* mongodb:majority \d+ of \d+ still waiting/);
  const study = await run(t, withKeys({}), "--seeds", "2", "--no-report");
  t.regex(study.text, /still waiting/);
  t.notRegex(study.text, /(%|requests) failed/);
  t.regex(
    (await run(t, withKeys({ duration: "70s" }), ...once)).text,
    /(\d+) of \1 served; longest/,
  );
});

test("waiting requests keep their released metrics and JSON fields", async (t) => {
  const { out } = await run(t, withKeys({}), ...once, "--json");
  const { failures, unserved, total, served } = JSON.parse(out).cases[0].facts.requests;
  const count = total - served;
  t.deepEqual(failures, [{ access: "write", cause: "failed", reason: "still-waiting", count }]);
  t.deepEqual(unserved, [{ ...failures[0], kind: "waiting" }]);
});

test("a limit that waiting requests break says so, and what would show how they end", async (t) => {
  for (const expect of [{ metrics: { requestsServed: { min: "90%" } } }, { holds: "all-served" }]) {
    const { code, text } = await run(t, withKeys({ expect }), ...once, "--quiet");
    t.is(code, 1);
    t.regex(
      text,
      /verdict: .*still waiting when the workload ended.* a longer duration would show/,
    );
  }
});

const batches = {
  systems: "dynamodb",
  table: { wcu: 100 },
  workload: { rate: "130/s", writes: "100%", keys: "sequential:10k", batch: 25 },
  client: { batchAttempts: 1 },
  duration: "4s",
};

test("a table does not hide the items that successful batches left unprocessed [slow]", async (t) => {
  const cases = [1, 10].map((it) => ({ name: `n${it}`, client: { batchAttempts: it } }));
  const { text, read } = await run(t, JSON.stringify({ ...batches, cases }), "--seed=1", "--out=o");
  t.regex(text, /setup DynamoDB, 130 requests\/s for 4 s/);
  t.regex(text, / n1 batchAttempts: 1 [\d.]+ % left /);
  const single = await run(t, JSON.stringify(batches), ...once);
  t.regex(single.text, /left unprocessed; cannot last: .* 565 of 575 served, 10 left unprocessed /);
  t.regex(text, /left unprocessed \(throttled within batches that succeeded, at the table's/);
  const [{ facts, measures }] = JSON.parse(read("o/results.json")).cases;
  const { count } = facts.requests.unserved.find(({ kind }: never) => kind === "unprocessed");
  t.is(count, measures.unprocessedItems.value);
  t.regex(read("o/report.html"), new RegExp(`left unprocessed <b>${count}</b>`));
});

test("aborted transactions have a cause, which is not capacity", async (t) => {
  const transactions = { items: 2, otherKeys: 100_000 };
  const workload = { rate: "50/s", requests: "transact-put", keys: 1, transactions };
  const file = { systems: "dynamodb", table: { partitionKey: "id" }, workload, duration: "2s" };
  const { text } = await run(t, JSON.stringify(file), ...once);
  t.regex(text, /cause requests aborted \(transaction conflicts\)/);
  t.notRegex(text, /cover capacity/);
});

test("the requests of a client that stopped are abandoned", async (t) => {
  const faults = [...failover.faults, { at: "4s", crash: "clients-a" }];
  t.regex((await run(t, withKeys({ faults }), ...once)).text, /\d+ abandoned/);
});

test("a page's numbers say that they count attempts", async (t) => {
  const { read } = await run(t, withKeys({ systems: "dynamodb" }), "--seed=1", "--out=o");
  t.regex(read("o/report.html"), /How many attempts succeeded.*Attempts succeeded/s);
});

test("the oracle accepts these words, and finds a wrong, missing or repeated one [slow]", async (t) => {
  for (const [file, word, wrong] of [
    [failover, "still waiting", "failed"],
    [batches, "left unprocessed", "aborted"],
  ] as const) {
    const result = await runFile(createTestCli(t), file, 1);
    const each = "cases" in result ? result.cases[0]! : t.fail(result.err);
    const { detail = "" } = each.outcome.availability!;
    const check = (text: string) => {
      const availability = { ...each.outcome.availability!, detail: text };
      return [
        ...checkUnservedWords({ ...each, outcome: { ...each.outcome, availability } }),
      ].join();
    };
    t.is(check(detail), "");
    t.regex(check(detail.replace(word, wrong)), /^unsupported word/);
    t.regex(check(detail.replace(word, "")), /^uncounted requests/);
    t.regex(check(`${detail}, ${detail}`), /^repeated word/);
  }
});

test("a study of the served share says what happened to the rest, and which outage ended [slow]", async (t) => {
  const file = withKeys({
    workload: { rate: "20/s", writes: "80%" },
    faults: [{ at: "5s", isolate: "leader" }],
    duration: "25s",
    expect: { metrics: { requestsServed: { min: "99%" } } },
  });
  const flags = ["--vary", "electionTimeoutMillis=2s,10s", "--seeds", "3", "--no-report"];
  const { text } = await run(t, file, ...flags);
  t.regex(text, /not served, median \(worst\) .* \([\d.]+ %\) still waiting/);
  t.regex(text, /2s .* 14\.1 s \(14\.2 s\), and one/);
  t.regex(text, /setup MongoDB \(majority\), 20 requests/);
  t.notRegex(text, /unfinished after/);
});

test("a note on waiting requests names its case", async (t) => {
  const expect = { metrics: { requestsServed: { min: "99.9%" } } };
  const file = withKeys({ systems: ["dynamodb", failover.systems], expect });
  t.regex((await run(t, file, ...once)).text, /note mongodb:majority: requests served: the limit/);
});
