import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, text = "") {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  writeFileSync(join(directory, "a.yaml"), `systems: [dynamodb]\n${text}`);
  const run = async (line: string, ...flags: string[]) => {
    const { code, out, err } = await type(...line.split(" "), "--seed", "1", ...flags);
    return { code, text: (out + err).replaceAll(/\s+/g, " ") };
  };
  const json = async (line: string) => JSON.parse((await run(line, "--no-report", "--json")).text);
  const readPage = async (line: string) => {
    await run(line, "--out", "page.html");
    return readFileSync(join(directory, "page.html"), "utf8").replaceAll("\u00a0", " ");
  };
  return { run: (line: string) => run(line, "--no-report"), json, readPage };
}

// A million writes cost $0.625, and a month has 2,628,000 s.
for (const [rate, duration, cost, code] of [
  ["[2/s:8s, 60/s]", "10s", "98.54", 1],
  ["[100/s:3s, 2/s]", "6s", "3.29", 0],
] as const)
  test(`every command prices ${rate} by its lasting rate [slow]`, async (t) => {
    const { run } = withFile(
      t,
      `table: {}\nworkload: { rate: ${rate}, writes: 100% }\nduration: ${duration}`,
    );
    for (const line of ["run a.yaml --max-cost 40", "plan a.yaml --max-cost 40"]) {
      const result = await run(line);
      t.is(result.code, code, line);
      t.true(result.text.includes(`$${cost} per month`), result.text);
    }
    const flags = `--rate ${rate.replaceAll(/[[\] ]/g, "")} --writes 1 --duration ${duration}`;
    for (const line of ["advise a.yaml", `advise my-table ${flags}`])
      t.true((await run(line)).text.includes(`$${cost} current configuration`), line);
    t.regex(
      (await run(`run my-table ${flags} --bill`)).text,
      new RegExp(`total per month \\$${cost}`),
    );
  });

const slowConsumer = `settings: { consumerProcessingTime: 1s }
table: { stream: new-image, wcu: 100, function: { batch: 10 } }`;
const smallIndex = "table: { wcu: 100, indexes: [{ name: by-day, partitionKey: day, wcu: 10 }] }";
const lag = "streamLagMax: { max: 30s }";

for (const [table, load, limit, code] of [
  [slowConsumer, 'rate: "20/s:2s,24/s:3s,repeat"', lag, 2],
  [slowConsumer, "workers: 1, thinkTime: 250ms", lag, 2],
  [slowConsumer, "rate: 22/s", "streamBacklogAtEnd: { max: 10 }", 2],
  // The lag grows by an hour per day, and only the stream's retention ends that.
  [slowConsumer, "rate: 10.4/s", "streamLagMax: { max: 3h }", 2],
  [slowConsumer, "rate: 1..22/s", lag, 2],
  [slowConsumer, "rate: 22/s", "requestsServed: { min: 100% }", 0],
  [smallIndex, "rate: 30/s, keys: 50", "writeLatencyP99: { max: 50ms }", 2],
  [smallIndex, "workers: 1, thinkTime: 200ms, keys: 50", "requestsThrottled: { max: 0 }", 2],
  // A full queue of 1,000 writes takes 100 s.
  [smallIndex, "workers: 1, thinkTime: 200ms, keys: 50", "indexLagMax: { max: 5min }", 0],
] as const)
  test(`${limit} under an overload by ${load} exits with ${code} [slow]`, async (t) => {
    const file = `${table}\nworkload: { ${load}, writes: 100% }\nduration: 10s\nexpect: { metrics: { ${limit} } }`;
    const result = await withFile(t, file).run("run a.yaml --quiet");
    t.is(result.code, code, result.text);
    t.regex(result.text, /^outcome: .*annot last: /);
  });

test("a repeating burst whose mean fits passes, wherever the run ends [check]", async (t) => {
  const { run } = withFile(
    t,
    `${slowConsumer}\nworkload: { rate: "30/s:3s,1/s:8s,repeat", writes: 100% }\nduration: 14s\nexpect: { metrics: { ${lag} } }`,
  );
  const result = await run("run a.yaml --json");
  t.like(result, { code: 0 });
  t.regex(result.text, /"isYes": true/);
  // The burst leaves 60 records, of which 9 go per second.
  t.regex((await run("plan a.yaml")).text, /^answer: Yes\..* catches up after 9\.67 s/);
});

test("workers that the table has slowed down keep a limit on their throughput [slow]", async (t) => {
  const run = (min: number) =>
    withFile(
      t,
      `table: { wcu: 50 }\nworkload: { clients: 1, workers: 2, writes: 100% }\nduration: 10s
expect: { metrics: { writesAdmittedPerSecond: { min: ${min} } } }`,
    ).run("run a.yaml --json --max-cost 100 --max-throttled 50%");
  const result = await run(45);
  t.is(result.code, 0, result.text);
  t.regex(result.text, /"isYes": true/);
  // Only the table's first tokens raise the throughput above its capacity.
  t.is((await run(52)).code, 2);
});

test("an overload that burst capacity hides for a day is still one [slow]", async (t) => {
  const { run, json } = withFile(
    t,
    "table: { wcu: 4990 }\nworkload: { rate: [1000/s:1h, 5000/s], writes: 100%, keys: 1M }",
  );
  const { code, text } = await run("plan a.yaml --max-throttled 0% --warm-wcu 20000");
  t.is(code, 2);
  t.regex(text, /^answer: No\..* cannot last: table my-table needs 5,000 WCU and sustains 4,990/);
  const { cures } = await json("advise a.yaml --max-throttled 0%");
  t.true(cures.every(({ flags }: { flags: string }) => !/--wcu 49\d\d /.test(flags)));
});

test("a split that one spike starts serves the next", async (t) => {
  const flags = "--wcu 2000 --rate 1000/s:56min,3000/s:4min,repeat --writes 1 --keys 1M";
  const { limits } = await withFile(t).json(`plan ${flags}`);
  t.true(limits[0].until < 2.1 * 3_600e6);
});

const oneHour = "table: {}\nworkload: { rate: 10000/s, writes: 100%, keys: 1M }";

test("a plan judges a written duration beside the day, and never the default one", async (t) => {
  const limited = "plan a.yaml --max-throttled 5%";
  for (const [duration, line] of [
    ["\nduration: 1h", limited],
    ["", `${limited} --duration 1h`],
  ] as const) {
    const { code, text } = await withFile(t, oneHour + duration).run(line);
    t.is(code, 1);
    t.regex(text, /39\.8 % of 36,000,000 requests in 1 h .* continues for 1 day, 1\.66 % are/);
  }
  t.like(await withFile(t, oneHour).json(limited), { periods: [{ length: 86_400e6 }] });
  const flags = "plan --rate 10000/s --writes 1 --keys 1M --duration 1h";
  t.like(await withFile(t).json(flags), { periods: [{ length: 3_600e6 }] });
});

for (const [load, hours, requests] of [
  ["workload: { rate: [10/s:2h, 1/s] }", [2, 24], 72_000 + 22 * 3_600],
  ["workload: { rate: [10/s:30h, 1/s] }", [30, 54], 1_080_000 + 86_400],
  ["workload: { rate: [10/s:6d, 20/s:1d, repeat] }", [168], 80 * 86_400],
  ["workload: { rate: 0..20/s }", [24], 864_000],
  ["workload: { rate: 0..20/s }\nduration: 1h", [1, 24], 36_000 + 23 * 72_000],
  ["workload: { rate: 10/s:1h }\nduration: 2h", [2], 36_000],
  [
    "tenants: { web: { rate: 1/s }, import: { from: 1h, rate: 100/s:2h } }",
    [3, 24],
    86_400 + 720_000,
  ],
  ["phases: { load: { until: 1h, rate: 10/s }, sale: { rate: 20/s:1h } }", [2], 108_000],
] as const)
  test(`the periods of ${JSON.stringify(load)} last ${hours} h`, async (t) => {
    const plan = await withFile(t, `table: {}\n${load}`).json("plan a.yaml");
    t.deepEqual(
      plan.periods.map(({ length }: typeof plan) => length / 3_600e6),
      [...hours],
    );
    t.is(plan.requests, requests);
  });

for (const command of ["run", "compare", "sweep", "trace", "film", "shrink", "fuzz"])
  test(`${command} rejects a file that is too large, and gives the plan command`, async (t) => {
    const { directory, type } = createTestCli(t);
    writeFileSync(join(directory, "a.yaml"), `systems: [dynamodb]\n${oneHour}\nduration: 1h`);
    const seed = command === "shrink" ? ["--seed", "1"] : [];
    const { code, err } = await type(command, "a.yaml", ...seed);
    t.is(code, 254);
    t.regex(
      err.replaceAll(/\s+/g, " "),
      /a\.yaml:3:19: .* 36,000,000 requests.* npx quorate plan a\.yaml/,
    );
  });

test("a large file with faults gets a rate and a number of keys to try, and has a plan", async (t) => {
  const { run } = withFile(t, `${oneHour}\nduration: 1h\nfaults: [{ at: 30min, crash: leader }]`);
  t.regex((await run("run a.yaml")).text, /by 1,000, to 10 requests per second on 1,000 keys/);
  t.regex((await run("plan a.yaml")).text, /^answer: No\. 39\.8 %/);
});

test("a plan explains the period that throttles most, and what auto scaling did", async (t) => {
  const { run, readPage } = withFile(t);
  const flags =
    "--rcu 5 --writes 1 --keys 100k --rate 50/s:3h,150/s:20min,50/s:880min,600/s:1h,50/s:5h";
  t.regex(
    (await run(`plan --wcu 20..300 ${flags}`)).text,
    /after 3\.08 h and mostly after 18 h: table my-table needs 600 WCU, and auto scaling stops at its maximum of 300/,
  );
  const page = await readPage(`plan --wcu 20..1000 ${flags}`);
  t.regex(
    page,
    /Limits reached.*needs 600 WCU and has \d+ provisioned, because auto scaling is too slow</,
  );
  t.regex(page, /Provisioned: [\d.]+ WCU and 5 RCU, on average/);
});

const spike = `question: Does the spike throttle?
workload: { rate: [5/s:10s, 100/s:10s, 5/s], writes: 100%, keys: 10k, retries: false }
duration: 30s
cases: [{ name: today, table: { wcu: 2, rcu: 1 } }, { name: on demand, table: { onDemand: true } }]`;

test("a run names the demand of its spike, and the cost of the day [slow]", async (t) => {
  const { text } = await withFile(t, spike).run("run a.yaml --verbose");
  t.regex(text, /needs 100 WCU/);
  t.regex(text, /\$8\.23/);
});

test("the page of a plan has the file's question, its assumptions, and every case", async (t) => {
  const page = await withFile(t, spike).readPage("plan a.yaml");
  t.regex(page, /<h1 class="question">Does the spike throttle\?/);
  t.regex(page, /Clients make one attempt/);
  t.regex(
    page,
    /id="capacity".*id="bill".*case on demand.*id="case-2-capacity".*id="case-2-bill".*\$8\.23/s,
  );
});

test("a consumer that falls behind and catches up has both times", async (t) => {
  const { run, readPage } = withFile(
    t,
    `table: { wcu: 1000, stream: new-image, function: { batch: 10 } }
settings: { consumerProcessingTime: 100ms }
workload: { rate: [40/s:18h, 160/s:1h, 40/s:5h], writes: 100% }`,
  );
  // The hour leaves 216,000 records, of which 60 go per second.
  const sentence = /The stream consumer falls behind after 18 h and catches up after 20 h\./;
  t.regex((await run("plan a.yaml")).text, sentence);
  t.regex((await readPage("plan a.yaml")).split('id="stream"')[1]!, sentence);
});

test("the sized table gets enough partitions for its shards [slow]", async (t) => {
  const { json } = withFile(
    t,
    `table: { wcu: 3000, rcu: 100 }
workload: { rate: 2500/s, requests: add-one, itemBytes: 200B, keys: "hot:0.8:500" }
duration: 2h`,
  );
  const { cures, asItIs, length } = await json("advise a.yaml");
  t.regex(cures[0].what, /shards per partition key, auto scaling, warm throughput/);
  t.is(Math.round(asItIs.requests), 2_500 * (length / 1e6));
});

test("a run that --duration cuts short still answers for the whole job [slow]", async (t) => {
  const { run } = withFile(
    t,
    "table: { wcu: 50 }\nworkload: { rate: 80/s:45min, writes: 100%, keys: 10k }",
  );
  for (const command of ["run", "plan"]) {
    const { code, text } = await run(`${command} a.yaml --duration 1s --max-throttled 5%`);
    t.is(code, 1, text);
    t.regex(text, /37\.\d % .* in 45 min/);
  }
});

test("slow auto scaling is explained with the capacity at the start of the spike", async (t) => {
  const flags = "--wcu 100..5000 --rate 60/s:1h,300/s:20min,60/s:3h,900/s:30min --writes 1";
  const { text } = await withFile(t).run(`plan ${flags}`);
  t.regex(text, /mostly after 4\.3\d h: table my-table needs 900 WCU and has 100 provisioned/);
});

test("advice sizes the table for the workload that its shards give [slow]", async (t) => {
  const { json } = withFile(t);
  const line = "advise --rate 1500/s --writes 1 --keys 1";
  const [[fix], [sharded]] = [(await json(line)).cures, (await json(`${line} --shards 9`)).cures];
  t.like(fix, {
    what: "9 shards per partition key, auto scaling",
    month: sharded.month,
    changesApplication: true,
  });
});
