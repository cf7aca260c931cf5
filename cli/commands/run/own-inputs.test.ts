/** The headline, the sentences and the metrics of a user's own run agree with its history. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

interface HistoryEvent {
  readonly type: string;
  readonly f: string;
  readonly time: number;
  readonly key: string;
  readonly value: number;
}

/** @param input the text of a scenario file, or the arguments of `run` */
async function run(t: ExecutionContext, input: string | readonly string[]) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  if (typeof input === "string") writeFileSync(join(directory, "mine.yaml"), input);
  const words = typeof input === "string" ? ["mine.yaml"] : input;
  const { out, code, err } = await type("run", ...words, "--seed", "1", "--out", "run");
  t.is(code, 0, err);
  const read = (name: string): string => readFileSync(join(directory, "run", name), "utf8");
  const events = read("history.jsonl").trim().split("\n");
  return {
    out: out.replace(/\s+/g, " "),
    page: read("report.html").replace(/\s+/g, " "),
    result: JSON.parse(read("results.json")),
    successes: events
      .map((line): HistoryEvent => JSON.parse(line))
      .filter(({ type }) => type === "ok"),
  };
}

test("write transactions count as acknowledged writes and in the outage", async (t) => {
  const { out, result, successes } = await run(
    t,
    `systems: [mysql]
workload: { rate: 30/s, keys: 4, requests: transact-add-one }
faults: [{ at: 1s, pause: primary, for: 4s }]
duration: 6s`,
  );
  const commits = successes.filter(({ f }) => f === "transact-write").map(({ time }) => time);
  const gap = Math.max(...commits.slice(1).map((time, index) => time - commits[index]!));
  const { acknowledged, writesServed, requestsServed } = result.cases[0].measures;
  t.is(acknowledged.value, 2 * commits.length);
  t.is(writesServed.value, requestsServed.value);
  const { writeOutage } = result.outcome.cases[0].availability;
  t.true(writeOutage <= gap && writeOutage > gap - 200_000, `${writeOutage} of ${gap}`);
  t.regex(out, /outcome: ▲ Writes unavailable for [34]/);
});

test("increments that a read and a put overwrite are reported as lost", async (t) => {
  const { out, successes } = await run(
    t,
    `systems: [cassandra:QUORUM]
workload: { rate: 200/s, keys: 1, requests: read-then-put, items: 0 }
duration: 1s`,
  );
  const lost = successes.filter(({ f }) => f === "put").length - successes.at(-1)!.value;
  t.true(out.includes(`outcome: ✖ ${lost} updates lost`), out);
  t.regex(out, /verdict: holds — .* The database allows this/);
  t.notRegex(out, /✔|None lost|As the scenario predicts/);
});

test("the system that loses writes leads, and `lost` says what it counts [slow]", async (t) => {
  const { out, page, result } = await run(
    t,
    `systems: [dynamodb, "mongodb:w:1+local"]
workload: { rate: 10/s, keys: 2 }
faults: [{ at: 1s, isolate: leader-zone, for: 15s }]
duration: 20s`,
  );
  const { lost, acknowledgedRolledBack } = result.cases[1].measures;
  const count = acknowledgedRolledBack.value;
  t.is(lost.value, count);
  t.regex(out, new RegExp(`outcome: ✖ ${count} writes lost;[^✖]*? \\(case: mongodb`));
  t.regex(out, /cause ✖ \S+ writes lost \(rolled back/);
  t.regex(out, /verdict: holds — .* The database allows this/);
  const mongodb = page.split('<article class="case"')[2]!.split("</article>")[0]!;
  t.true(mongodb.includes(">writes lost</dt>"));
  t.notRegex(mongodb, /<dt>(acknowledged writes )?lost<|none lost/);
});

test("an outage that never ends is a lower bound, and is not drawn as a failover [slow]", async (t) => {
  const { out, page } = await run(
    t,
    `systems: [dynamodb]
workload: { rate: 20/s, keys: 2 }
faults: [{ at: 1s, crash: follower }, { at: 1s, crash: leader }]
duration: 4s`,
  );
  t.regex(out, /outcome: ▲ Writes unavailable for at least [23]/);
  t.true(page.includes(">no writes for at least"));
});

test("a case's sentence, tile and summary count the same writes [slow]", async (t) => {
  const { out, page, result } = await run(t, ["write-skew"]);
  const count = result.cases[0].evidence.writesAcknowledged;
  t.true(page.includes(`of ${count} writes`));
  t.true(page.includes(`>writes acknowledged</dt><dd>${count}</dd>`));
  t.notRegex(out, /\w\.\. /);
  t.is(result.outcome.cases[2].loss.tone, "bad");
});

test("a run that throttles reads and writes names both limits", async (t) => {
  const flags = "--wcu 20 --rcu 5 --rate 200/s:1s,100/s:1s --writes 0.5 --keys 5";
  const { result, page } = await run(t, ["my-table", ...flags.split(" ")]);
  t.regex(result.capacity.sentence, /needs [\d.]+ RCU/);
  t.regex(result.capacity.sentence, /needs [\d.]+ WCU/);
  t.false(page.includes("Unused capacity saved for bursts"));
});

test("writes that are acknowledged after the final read were not read back [slow]", async (t) => {
  const flags = "--wcu 50 --rate 200/s --writes 1 --batch 25 --length 10s --keys 20";
  const { evidence, measures } = (await run(t, ["my-table", ...flags.split(" ")])).result.cases[0];
  t.is(evidence.writesReadBack, measures.writesReadBack.value);
});

test("a run that ends before its fault says so", async (t) => {
  const { page } = await run(t, ["leader-crash", "--for", "200ms"]);
  t.true(page.includes("no fault occurs before then"));
});

test("a lost update is reported even if random faults disable its check [slow]", async (t) => {
  const { result } = await run(t, ["repeatable-reads-and-lost-updates", "--faults", "random"]);
  const [postgres, mysql] = result.outcome.cases;
  t.is(postgres.loss.text, "None lost");
  t.regex(mysql.label, /^(At least )?\d+ updates? lost$/);
});
