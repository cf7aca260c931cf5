/** Controls, labels, and the rule for answers and bounds, on the command line. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { RunResult } from "../../properties/results/run-result.ts";
import { createTestCli } from "../commands.test-helper.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);

const file = (demonstration: boolean) => `
systems: [dynamodb-partition]
workload: { rate: 20/s, writes: 100% }
duration: 1s
cases:
  - name: fast
    label: "{pace} with W={quorum} and a lease of {leaderLease}"
    expect: { metrics: { requests: { max: 35 } } }
  - name: buggy
    settings: { bug: ack-before-quorum }
    expect: { violated: acknowledged-is-durable }
controls:
  pace: { set: workload.rate, values: { calm: 10/s, busy: 80/s } }
  quorum: { set: cases.0.settings.writeQuorum, values: [1, 3] }
  lease: { set: leaderLease, values: [1s, 2s] }
answer: It ran at {pace}, with W={quorum} and {lease}.
demonstration: ${demonstration}`;

function setUp(t: ExecutionContext, text = file(true)) {
  const cli = createTestCli(t).with({ scenarios });
  writeFileSync(join(cli.directory, "own.yaml"), text);
  const type = (line: string) => cli.type(...line.split(" "));
  const run = async (line: string) => {
    const { code, out, err } = await type(`run ${line} --seed 7 --no-report --json`);
    t.true(code <= 2, err);
    const result: RunResult = JSON.parse(out);
    return { code, ...result, labels: result.cases.map((each) => each.label) };
  };
  return { type, run };
}

test("the file's own value is offered, and texts have the values that ran [slow]", async (t) => {
  const { run } = setUp(t);
  t.like(await run("own.yaml"), {
    code: 0,
    sentence: "It ran at 20/s, with W=2 and 2 s.",
    labels: ["20/s with W=2 and a lease of 2 s", undefined],
    controls: [
      { name: "pace", value: "20/s", default: "20/s", values: ["calm", "20/s", "busy"] },
      { name: "quorum", value: "2", values: ["1", "2", "3"] },
      { name: "lease", value: "2s", values: ["1s", "2s"] },
    ],
  });
});

test("a listed value keeps the answer and skips bounds and control runs, by any of its names [slow]", async (t) => {
  const { run } = setUp(t);
  const named = await run("own.yaml --set pace=busy --set quorum=3 --set lease=1s");
  t.like(named, { code: 0, sentence: "It ran at busy, with W=3 and 1 s." });
  t.deepEqual(named.labels, ["busy with W=3 and a lease of 1 s"]);
  t.like(named.controls![1], { value: "3", default: "2" });
  t.regex(named.checkSummary!, / at most 35" was not checked/);
  const paths = "workload.rate=80/s --set cases.0.settings.writeQuorum=3 --set leaderLease=1000ms";
  const { sentence, fingerprint } = named;
  t.like(await run(`own.yaml --set ${paths}`), { sentence, fingerprint });
  t.is((await run("own.yaml --set lease=2s")).cases.length, 2);
});

test("any other change gives a generated summary, and labels still follow it", async (t) => {
  const { run } = setUp(t);
  for (const [flags, ...expected] of [
    ["--set lease=3s", "20/s with W=2 and a lease of 3 s", undefined],
    ["--set writeQuorum=3", "20/s with W=3 and a lease of 2 s", undefined],
    ["--rate 70/s", "70/s with W=2 and a lease of 2 s"],
  ]) {
    const { code, sentence, subject, labels } = await run(`own.yaml ${flags}`);
    t.deepEqual([code, subject, labels], [0, undefined, expected], flags);
    t.notRegex(sentence, /It ran/);
  }
});

test("a flag that gives a control one of its values keeps the answer", async (t) => {
  t.is((await setUp(t).run("own.yaml --rate 80")).sentence, "It ran at busy, with W=2 and 2 s.");
});

test("another file's bounds always apply, and so does an expectation in a path [slow]", async (t) => {
  t.is((await setUp(t, file(false)).run("own.yaml --set pace=busy")).code, 1);
  const { run } = setUp(t);
  const bound = "own.yaml --set pace=busy --set expect.metrics.writeLatencyP50.max";
  t.is((await run(`${bound}=1us`)).code, 1);
  t.is((await run(`${bound}=1s`)).code, 0);
});

test("an injected bug changes no setup", async (t) => {
  const { run } = setUp(t, file(true).replace("max: 35", "max: 1"));
  const { cases } = await run("own.yaml --set bug=read-without-lease");
  t.is(cases.length, 2);
  t.true(cases[0]!.properties.some(({ metric, verdict }) => metric && verdict === "broken"));
});

test("a demonstration on a system without a control's setting does not offer that control", async (t) => {
  const { type } = setUp(
    t,
    file(true).replace("set: leaderLease", "set: leaderLese").replace("{lease}", "{leaderLease}"),
  );
  const { code, out, err } = await type("run own.yaml --seed 1 --no-report");
  t.is(code, 0);
  t.regex(err, /own\.yaml:\d+:\d+: this control has no effect.* did you mean leaderLease\?/);
  t.regex(out, /^change with --set: pace=.*, quorum=[^=]*$\noutcome/m);
  t.is((await type("run own.yaml --set lease=1s")).code, 254);
});

test("without its answer, a topic's outcome still names the loss of another case [slow]", async (t) => {
  const line = "run quorum-writes --set leaderLease=1500ms --seed 1 --no-report --quiet";
  t.regex(
    (await setUp(t).type(line)).out,
    /^outcome: ✖ .* in the case "W=2, one down"\. In the case "W=1, failover": \d+ writes lost.*\nverdict: .* because with writeQuorum=1/,
  );
});

test("a wrong control, label or value names its cause [slow]", async (t) => {
  for (const [text, replacement, message] of [
    [
      "set: leaderLease",
      "set: leaderLese",
      /unknown setting "leaderLese": did you mean leaderLease/,
    ],
    ["set: workload.rate", "set: workload.keys", /no single value at workload\.keys/],
    ["set: cases.0.", "set: cases.5.", /the file has no cases\.5/],
    ["  lease: {", "  lost: {", /"lost" is a metric/],
    ["  lease: {", "  preVote: {", /"preVote" is a setting that it does not set/],
    ["[1s, 2s]", "[1s, 1000ms]", /lease repeats the value 1000ms/],
    ["{pace} with", "{pase} with", /unknown control or setting "pase": did you mean pace/],
    ["set: leaderLease", "set: workload.rate", /already set by the control pace/],
  ] as const) {
    const { code, err } = await setUp(t, file(false).replace(text, replacement)).type(
      "run own.yaml",
    );
    t.is(code, 254);
    t.regex(err, message);
  }
  const { type } = setUp(t);
  for (const [line, message] of [
    ["own.yaml --set pace=bussy", /unknown pace "bussy": did you mean busy/],
    ["own.yaml --set lease=1s --set leaderLease=2s", /leaderLease is changed twice/],
    ["own.yaml --set leaderLease=1s --vary lease=1s,2s", /leaderLease/],
    ["hot-partition-throttling --set shard=5", /did you mean shards\?/],
    ["own.yaml gsi-lag --set pace=busy", /and in gsi-lag: unknown setting "pace"/],
    ["gsi-lag --index-wcu 100", /require a provisioned table: add --wcu/],
    ["gsi-lag --set table.indexes.0.wcu=100", /did you mean the control indexWcu/],
    ["cp-vs-ap --system mongodb --set level=ALL", /does not run on other databases/],
  ] as const) {
    const { code, err } = await type(`run ${line}`);
    t.is(code, 254, line);
    t.regex(err, message);
  }
});

test("the running database's setting takes precedence over a control", async (t) => {
  const text = `
systems: [dynamodb]
workload: { rate: 5/s, shards: 4 }
duration: 1s
controls: { shards: { set: workload.shards, values: [1, 4] } }`;
  const { cases, controls } = await setUp(t, text).run(
    "own.yaml --system mongodb --set shards=2 --set membersPerShard=1",
  );
  t.is(cases[0]!.settings.find(({ name }) => name === "shards")?.value, "2");
  t.is(controls, undefined);
});

test("a topic accepts its controls in --set and --vary, and list shows them [slow]", async (t) => {
  const { type, run } = setUp(t);
  const { out } = await type("run hot-partition-throttling --seed 7 --set shards=5 --no-report");
  t.regex(out, /^ {2}key in 5 shards +none$/m);
  t.regex(out, /^change with --set: shards=5 \(or 1, 2 or 50\), rate=40\/s/m);
  for (const name of ["shards", "cases.1.workload.shards"]) {
    const study = await type(
      `run hot-partition-throttling --vary ${name}=1,5 --seed 1 --no-report`,
    );
    t.regex(study.out, /key in 1 shard +1 .*\n.*key in 5 shards +5 /);
    t.regex(study.out, /none at 5 \(key in …\)/);
  }
  t.regex((await type("list hot-partition-throttling")).out, /--set shards=50 \(or 1, 2 or 5\)/);
  t.is((await run("hot-partition-throttling --set partitionWriteLimit=5000")).code, 0);
  t.is((await run("leader-election --set table.wcu=500")).code, 0);
  const changed = await type("run leader-election --seed 7 --set preVote=off --no-report");
  t.is(changed.code, 0);
  t.regex(changed.out, /^ {2}follower cut off .*3\.67 s/m);
  t.regex(changed.out, /caused 5 elections/);
  t.regex(changed.out, /^ {2}note +With pre-vote/m);
});
