import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { createCatalogCli } from "./stored-run.test-helper.ts";

function withFile(t: ExecutionContext, text: string) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), text);
  return async (flags: string) =>
    (await type("run", "a.yaml", "--no-report", "--jobs=1", ...flags.split(" "))).out.replaceAll(
      "\u00a0",
      " ",
    );
}

const consumer = (...parallel: number[]) => `systems: [dynamodb]
settings: { consumerProcessingTime: 1s }
table: { stream: new-image, wcu: 100 }
workload: { rate: 22/s, writes: 100%, keys: 10k }
duration: 2s
cases:
${parallel.map((it) => `  - { name: p${it}, table: { function: { batch: 10, parallel: ${it} } } }`).join("\n")}`;

test("a fix that is too weak says so, and one that works does too [check]", async (t) => {
  const out = await withFile(t, consumer(1, 2, 4))("--seed=1");
  t.regex(out, /^▲ p1 +Cannot last: .* gets 22 records\/s .* sustains 10\.$/m);
  t.regex(out, /^▲ p2 +Cannot last: .* sustains 20\.$/m);
  t.regex(out, /^. p4 +Available.* the table and its consumers sustain\s+this\s+load\.$/m);
  t.regex(out, /^ +p2 +parallel: 2 /m);
  t.regex(out, /In every row: not served none;.* cost per month \$56\.94\./);
  t.notRegex(out, /capacity answer/);
});

test("each case of a study has its own answer, and a cell has both statistics [slow]", async (t) => {
  const out = await withFile(t, consumer(1, 4))("--seeds=2");
  t.regex(out, /^▲ p1 +The stream consumer cannot keep up on 2 of 2 seeds/m);
  t.regex(out, /^. p4 +(?!.*cannot keep up)\S/m);
  t.regex(out, /^ +p4 +parallel: 4 .* [\d.]+ s \([\d.]+ s\)/m);
});

test("cases with the same answer share a row [slow]", async (t) => {
  const cases = Array.from(
    { length: 20 },
    (_, at) => `{ name: c${at}, workload: { keys: ${at + 1} } }`,
  );
  const file = `systems: [postgres:on]\nworkload: { rate: 5/s, writes: 100% }\nduration: 1s\ncases: [${cases}]`;
  t.regex(
    await withFile(t, file)("--seed=1"),
    /\n\n● every case +Available.*; only \d requests\.\n\n/,
  );
  const out = await withFile(t, consumer(1, 3, 4, 5, 6))("--seed=1");
  t.regex(out, /^. p3 and the next 3 +Available/m);
});

test("an answer says whether the case met its expectations [slow]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 20/s, writes: 100% }
duration: 4s
expect: { maxOutage: 1s }
cases:
  - { name: leader, faults: [{ at: 1s, crash: leader }] }
  - { name: follower, faults: [{ at: 1s, crash: follower }] }`;
  const out = await withFile(t, file)("--seed=1");
  t.regex(out, /^✖ leader +"write outage at most 1 s" fails; writes unavailable for /m);
  t.regex(
    out,
    /^● follower +Write outage: none seen; available[^✖]*; meets\s+the\s+expectations\.$/m,
  );
  t.regex(out, /^ +follower +crash: follower /m);
});

test("a case can change the capacity mode, and a changed key has its owner's name [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { wcu: 5, indexes: [{ name: by-day, partitionKey: day, wcu: 5 }] }
tenants: { web: { rate: 10/s, writes: 100% } }
duration: 1s
cases:
  - name: today
  - { name: switched, table: { onDemand: true } }
  - { name: slower, tenants: { web: { rate: 2/s, writes: 100% } } }`;
  const out = await withFile(t, file)("--seed=1");
  t.regex(out, /^▲ today +Cannot last/m);
  t.regex(out, /^● switched +Available/m);
  t.regex(out, /^ +switched +onDemand: true {2}/m);
  t.regex(out, /^ +slower +web\.rate: 2\/s/m);
  const back = "systems: [dynamodb]\ntable: { onDemand: true }\nduration: 1s\n";
  const cases = "cases: [{ name: today }, { name: fixed, table: { wcu: 1, rcu: 1 } }]";
  t.regex(await withFile(t, back + cases)("--seed=1"), /^▲ fixed /m);
});

test("the first case shows its settings in which another case differs [slow]", async (t) => {
  const file = (first: string) => `systems: [dynamodb]
settings: { heartbeat: 150ms }
workload: { rate: 10/s }
duration: 1s
cases:
  - { name: first, ${first} }
  - { name: second, settings: { leaderLease: 4s } }`;
  for (const [first, changed] of [
    ["settings: { leaderLease: 3s }", ["leaderLease: 3s"]],
    ["system: { system: dynamodb, client: { timeout: 2s } }", ["timeout: 2s"]],
    ["workload: { rate: 5/s }", undefined],
  ] as const) {
    const { cases } = JSON.parse(await withFile(t, file(first))("--seed=1 --json"));
    t.deepEqual(cases[0].changedKeys, changed, first);
  }
  const out = await withFile(t, file("settings: { leaderLease: 3s }"))("--seed=1");
  t.regex(out, /^ +first +leaderLease: 3s\b.*\n +second +leaderLease: 4s\b/m);
});

test("a closed loop states its throughput, and no duration that it cannot know [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(
    join(directory, "a.yaml"),
    `systems: [dynamodb]
table: { wcu: 1000 }
workload: { clients: 1, workers: 4, writes: 100%, itemBytes: 11KB, keys: sequential:60000, batch: 25 }
duration: 1min`,
  );
  const { out, err } = await type("run", "a.yaml", "--seed=1", "--no-report");
  // 1,000 WCU sustain 91 items of 11 KB per second.
  t.regex(out, /^▲ dynamodb +Served 9\d(\.\d)? requests\/s; /m);
  t.notRegex(out + err, /is unknown|may take/);
});

test("a file with one case opens with its answer, and has no second one", async (t) => {
  const file = `systems: [dynamodb]
table: { wcu: 100, indexes: [{ name: by-day, partitionKey: day, wcu: 10 }] }
workload: { rate: 30/s, writes: 100%, keys: 50 }
duration: 2s
expect: { metrics: { requestsThrottled: { max: 0 } } }`;
  const out = await withFile(t, file)("--seed=1");
  t.regex(
    out,
    /^a\.yaml, seed 1\n\n\? dynamodb +"requests throttled at most 0" is unknown; cannot/,
  );
  t.regex(out, /^ {2}later +66\.6 % of requests would be throttled in 1 day/m);
  t.regex(out, /^ {2}cost +\$71\.17 per month$/m);
  t.notRegex(out, /answer:|undecided|inconclusive/i);
  t.is(out.split("it was met").length, 2);
});

test("sustainability is unknown only if a limit depends on it", async (t) => {
  const file = `systems: [dynamodb]
table: { wcu: 100, rcu: 100 }
workload: { rate: 10/s, writes: 100%, readBack: { after: 10ms } }
duration: 1s
`;
  const limit = "expect: { metrics: { requestsThrottled: { max: 0 } } }";
  t.notRegex(await withFile(t, file)("--seed=1"), /unknown/i);
  t.regex(await withFile(t, file + limit)("--seed=1"), /can\s+be\s+sustained\s+is\s+unknown/);
});

test("the sentence in JSON is the text of the verdict, and a case's is its outcome", async (t) => {
  const run = withFile(
    t,
    `systems: [dynamodb]
table:
  stream: new-image
  consumers: [{ name: search, kind: archive, function: { fails-during: 1s..3s, retries: 0 } }]
workload: { rate: 10/s, writes: 100% }
duration: 4s`,
  );
  const { sentence, cases } = JSON.parse(await run("--seed=1 --json"));
  t.regex(cases[0].sentence, /^\d+ stream records discarded\.$/);
  t.is(
    await run("--seed=1 --quiet"),
    `outcome: ▲ ${cases[0].sentence.slice(0, -1)}\nverdict: holds — ${sentence}\n`,
  );
});

test("the outcome of my-table has the overload and the cost, and only the answer says No", async (t) => {
  const command = "run my-table --seed=1 --wcu=5 --rate=30/s --writes=1 --duration=2s --no-report";
  const { out } = await createCatalogCli(t, {}).type(...command.split(" "));
  t.is(out.match(/\bNo[.:]/g)?.length, 1);
  t.regex(out, /^outcome: ▲ .*annot last: .* would be throttled in 1.day.*; \$2\.85 per month$/m);
});

test("the Yes of my-table does not hide lost data [slow]", async (t) => {
  const command =
    "run my-table --seed=1 --requests=read-then-put --keys=1 --duration=1s --no-report";
  const { out } = await createCatalogCli(t, {}).type(...command.split(" "));
  t.regex(out, /^Yes\. [^✖]*\n\n✖ dynamodb +\d+ updates lost/m);
});
