import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, text: string) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), text);
  const run = async (line: string) => {
    const { code, out } = await type(...line.split(" "));
    return { code, text: out.replaceAll(/\s+/g, " ") };
  };
  const json = async (line: string) => JSON.parse((await run(`${line} --no-report --json`)).text);
  return { directory, run, json };
}

const halfAFix = `systems: [dynamodb]
settings: { consumerProcessingTime: 1s }
table: { stream: new-image, wcu: 100 }
workload: { rate: 22/s, writes: 100%, keys: 10k }
duration: 10s
cases:
  - { name: today, table: { function: { batch: 10 } } }
  - { name: parallel 2, table: { function: { batch: 10, parallel: 2 } } }
  - { name: parallel 4, table: { function: { batch: 10, parallel: 4 } } }
  - { name: batch 50, table: { function: { batch: 50 } } }
`;

test("each case of a plan has its own answer, and equal answers share a row [slow]", async (t) => {
  const { directory, run, json } = withFile(t, halfAFix);
  const { text } = await run("plan a.yaml --out page.html");
  t.regex(text, /^ ?▲ today No\. [^▲]* 22 [^▲]*sustains 10\. ▲ parallel 2 No\. [^●]*sustains 20\./);
  t.regex(
    text,
    /● parallel 4, batch 50 Yes\..* stream wait in 1 day .* today 0 % 13\.1 h \$56\.94/,
  );
  t.regex(text, /worst case, today answer: No\./);
  t.regex(
    readFileSync(join(directory, "page.html"), "utf8"),
    /case-answers.*parallel 2.*sustains 20.*Stream wait in.*worst case, today/s,
  );
  t.like(await json("plan a.yaml"), {
    answer: { isYes: false },
    worstCase: "today",
    cases: [false, false, true, true].map((isYes) => ({ answer: { isYes } })),
  });
});

const scaledIndex = `systems: [dynamodb]
table:
  partitionKey: id
  wcu: 5..100
  indexes: [{ name: by-owner, partitionKey: owner, wcu: 5 }]
workload: { rate: [3/s:1min, 40/s], writes: 100% }
duration: 15min
cases:
  - name: scaled index
    table: { indexes: [{ name: by-owner, partitionKey: owner, wcu: 5..100 }] }
`;

test("all cases are shown over the same periods, and a limit must hold in both [slow]", async (t) => {
  const { run } = withFile(t, `${scaledIndex}  - name: fixed index`);
  const { text } = await run("plan a.yaml --no-report");
  t.regex(text, /throttled in 15 min throttled in 1 day/);
  t.regex(text, /scaled index 74\.9 % 1\.11 % \S+ fixed index [\d.]+ % 87\.[45] %/);
  t.is((await run("plan a.yaml --no-report --max-throttled 87%")).code, 1);
  t.is((await withFile(t, scaledIndex).run("plan a.yaml --no-report --max-throttled 2%")).code, 1);
});

test("a constant load is also planned for the duration of a job in another case [slow]", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
workload: { rate: 5/s }
duration: 1min
cases:
  - { name: steady }
  - { name: job, workload: { rate: "5/s:30s,9/s:30s" } }
  - { name: loop, workload: { workers: 1 } }`,
  );
  const { answer, cases } = await json("plan a.yaml");
  t.true(answer.isUnknown);
  t.like(cases, [
    { answer: { isYes: true }, periods: [{ length: 60e6 }, { length: 86_400e6 }] },
    { answer: { isYes: true }, periods: [{ length: 60e6 }] },
    { name: "loop", answer: { isUnknown: true } },
  ]);
});

test("throttling that a limit allows does not hide a consumer that falls behind later", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
settings: { consumerProcessingTime: 1s }
table: { wcu: 50, start: new, stream: new-image, function: { batch: 10 } }
workload: { writes: 100%, keys: 500, retries: false }
phases: { spike: { until: 1s, rate: 100/s }, quiet: { until: 100s, rate: 1/s }, usual: { rate: 11/s } }
duration: 101s`,
  );
  t.regex((await json("plan a.yaml --max-throttled 50%")).answer.sentence, /^No\..*falls behind/);
});

for (const readers of [2, 3, 7]) {
  test(`a plan agrees with a run on the wait of ${readers} stream readers [slow]`, async (t) => {
    const consumers = Array.from({ length: readers }, (_, at) => ({
      name: `reader${at}`,
      kind: "copy",
    }));
    const { json } = withFile(
      t,
      `systems: dynamodb
table: { stream: new-image, consumers: ${JSON.stringify(consumers)} }
workload: { rate: 4/s, writes: 100% }
duration: 10s`,
    );
    const { answer, stream } = await json("plan a.yaml");
    t.true(answer.isYes);
    t.is(/too many readers/.test(answer.sentence), readers > 2);
    const { value, unit } = (await json("run a.yaml --seed 1")).cases[0].measures.streamLagMax;
    // A plan leaves out the delays of the stream, of polling and of the call.
    const rest = value / (unit === "s" ? 1 : 1e3) - stream.maxAge / 1e6;
    t.true(rest > 0 && rest < 1.5, `${value} ${unit} in the run, ${stream.maxAge} µs in the plan`);
  });
}

test("of cases that all get a Yes, the one whose readers wait is the worst [slow]", async (t) => {
  const readers = (count: number) =>
    Array.from({ length: count }, (_, at) => `{ name: r${at}, kind: archive }`);
  const { json } = withFile(
    t,
    `systems: [dynamodb]
table: { wcu: 100, stream: new-image }
workload: { rate: 20/s, writes: 100% }
cases:
  - { name: two, table: { consumers: [${readers(2)}] } }
  - { name: five, table: { consumers: [${readers(5)}] } }`,
  );
  t.like(await json("plan a.yaml"), { worstCase: "five", answer: { isYes: true } });
});

test("a file's table and GSI keep their throughput if a flag switches them to on demand [slow]", async (t) => {
  const file = (indexWcu: number) => `systems: [dynamodb]
table: { wcu: 6000, indexes: [{ partitionKey: owner, wcu: ${indexWcu} }] }
workload: { rate: 5000/s, writes: 100%, keys: uniform:100k }
duration: 1s`;
  for (const indexWcu of [6_000, 100]) {
    const { answer } = await withFile(t, file(indexWcu)).json("plan a.yaml --on-demand");
    t.is(answer.isYes, indexWcu === 6_000, answer.sentence);
  }
});

test("a case has one cost, which is that of the day [slow]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: [5/s:30min, 60/s:20min, 5/s], writes: 100% }
duration: 1h
cases: [{ name: fixed, table: { wcu: 100 } }, { name: on demand }]`;
  const { text } = await withFile(t, file).run("plan a.yaml --no-report --max-cost 20");
  // 498,000 writes per day cost $9.47 per month.
  t.regex(text, /● on demand Yes\..* on demand 0 % \$9\.47 /);
});
