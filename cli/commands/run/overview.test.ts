import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const healthy = "systems: dynamodb\nworkload: { rate: 20/s }\nduration: 1s\n";

/** Runs commands on a screen of 80 columns. */
function withFiles(t: ExecutionContext, files: Record<string, string> = {}) {
  let out = "";
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
    out: { write: (text) => void (out += text), isClosed: false, isTerminal: false, columns: 80 },
  });
  mkdirSync(join(directory, "o"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return {
    has: (name: string) => existsSync(join(directory, name)),
    read: (name: string) => readFileSync(join(directory, name), "utf8"),
    measure: (name: string) =>
      readdirSync(join(directory, name), { recursive: true, encoding: "utf8" })
        .map((path) => statSync(join(directory, name, path)).size)
        .reduce((sum, size) => sum + size, 0),
    async run(line: string) {
      out = "";
      const { code, err } = await type(...line.split(" "));
      const lines = out
        .trimEnd()
        .split("\n")
        .reduce((sum, each) => sum + (Math.ceil(each.length / 80) || 1), 0);
      return { code, err, out, lines, text: out.replaceAll(/\s+/g, " ") };
    },
  };
}

test("npm start answers the five topics briefly and writes only pages, and each is brief alone [slow]", async (t) => {
  const { run, read, has, measure } = withFiles(t);
  const { scripts } = JSON.parse(
    readFileSync(new URL("../../../package.json", import.meta.url), "utf8"),
  );
  const command = `run ${coreScenarios.join(" ")} --seed 7`;
  t.true(scripts.start.endsWith(`${command} --report-only`));
  const { code, out, text } = await run(`${command} --report-only --out o`);
  t.is(code, 0);
  const blocks = out.split(/\n\n(?=\S)/);
  t.deepEqual(
    blocks.slice(0, -1).map((block) => /^([\w-]+): [^?]+\?\n/.exec(block)?.[1]),
    [...coreScenarios],
  );
  t.true(text.split(" ").length <= 550, out);
  t.true(measure("o") <= 12e6);
  t.regex(
    text,
    /DynamoDB with strong reads gave up availability \(CP\), Dynamo gave up consistency \(AP\)/,
  );
  t.regex(blocks.at(-2)!, /^ {2}case .* throttled\n/m);
  t.notRegex(blocks[0]!, /^ {2}case .* throttled\n/m);
  const page = read("o/overview.html");
  const links = [...page.matchAll(/href="([^"#]+)#case-\d"/g)].map(([, link]) => has(`o/${link}`));
  t.deepEqual(links, Array(16).fill(true));
  for (const name of coreScenarios)
    t.true((await run(`run ${name} --seed 1 --no-report`)).text.split(" ").length <= 450, name);
});

test("the labels of cp-vs-ap change with the run [slow]", async (t) => {
  const { text } = await withFiles(t).run("run cp-vs-ap --seed 1 --no-report --reads eventual");
  t.regex(text, /DynamoDB \(neither CP nor AP\)/);
});

test("a comparison of ten databases takes at most 340 words, and names CP and AP [slow]", async (t) => {
  const { out, text } = await withFiles(t).run("compare network-partition --seed 1");
  t.true(text.split(" ").length <= 340, out);
  t.regex(
    text,
    /Gave up availability \(CP\) dynamodb:strong .* Gave up consistency \(AP\) dynamo /,
  );
  t.regex(out, /^✖ postgres:local/m);
});

test("several files have the results of their own runs, and the worst verdict [slow]", async (t) => {
  const failing = `${healthy}question: <b>?\nexpect: { metrics: { writeLatencyP50: { max: 0.01ms } } }`;
  const { run, read } = withFiles(t, { "a.yaml": healthy, "b.yaml": failing });
  const { code, out } = await run("run a.yaml b.yaml --json --out o");
  const { verdict, runs, replay } = JSON.parse(out);
  t.deepEqual([code, verdict, replay], [1, "broken", "npx quorate run a.yaml b.yaml --seed 7"]);
  t.is(
    runs[0].fingerprint,
    JSON.parse((await run("run a.yaml --json --no-report")).out).fingerprint,
  );
  t.regex(read("o/overview.html"), /Verdict: broken.*&lt;b&gt;\?/s);
  t.is((await run(`replay ${runs[0].store}`)).code, 0);
  t.is((await run("run a.yaml b.yaml --seeds 1..2 --no-report")).code, 1);
});

test("an invalid scenario or a foreign page stops the command before any run", async (t) => {
  const { run, has, read } = withFiles(t, {
    "a.yaml": healthy,
    "b.yaml": healthy,
    "o/overview.html": "mine",
  });
  t.is((await run("run a.yaml missing.yaml")).code, 254);
  t.false(has("store"));
  t.is((await run("run a.yaml b.yaml --out o")).code, 254);
  t.is(read("o/overview.html"), "mine");
});

test("a baseline on one seed gives a report with the difference, and the files of a study [slow]", async (t) => {
  const example = new URL("../../../docs/example/isolated-region.yaml", import.meta.url);
  const { run, read, has } = withFiles(t, { "a.yaml": readFileSync(example, "utf8") });
  const { code, text } = await run("run a.yaml --seed 7 --baseline --out o");
  t.is(code, 0);
  for (const each of [text, read("o/report.html")])
    t.true(
      each.includes("88 more updates overwritten (327 instead of 239)") &&
        each.includes(", no faults"),
    );
  t.notRegex(text, /of 1 seed/);
  t.true(has("o/runs.csv") && has("o/summary.json"));
  t.is((await run("replay o/report.html")).code, 0);
});

test("a file's answer states a lack of capacity, and has a row for the cost [slow]", async (t) => {
  const { out } = await withFiles(t, { "a.yaml": `${healthy}table: { wcu: 1 }` }).run(
    "run a.yaml --no-report",
  );
  t.regex(out, /^▲ dynamodb .*cannot last: .*^ {2}cost +\$[\d.]+ per month$/ms);
});

test("an even network partition has the same CAP label in a run and a comparison [slow]", async (t) => {
  const { run } = withFiles(t, {
    "a.yaml": `systems: [cassandra:LOCAL_QUORUM, cassandra:QUORUM]
topology: { dataCenters: { east: { nodes: 3 }, west: { nodes: 3 } }, roundTrip: 70ms }
workload: { rate: 20/s, keys: 5 }
faults: [{ at: 1s, partition: [east, west], for: 8s }]
duration: 10s`,
  });
  for (const command of ["run", "compare"])
    t.regex(
      (await run(`${command} a.yaml --no-report`)).text,
      /LOCAL_QUORUM \(AP\)|Gave up consistency \(AP\) (✖ )?\S+LOCAL_QUORUM/,
    );
});

test("an overview names an override, and a study says that a setting changed nothing [slow]", async (t) => {
  const { run } = withFiles(t, { "a.yaml": healthy, "b.yaml": healthy });
  t.regex(
    (await run("run a.yaml b.yaml --set W=3 --no-report")).text,
    /^a\.yaml [^?]* note Changed settings: \w+=3\. note Your options apply to every case/,
  );
  const { text } = await run("run leader-crash --vary electionTimeout=1s,3s --seed 1 --no-report");
  t.regex(text, /outcome: ▲ [^;]* did not change with electionTimeout/);
  t.notRegex(text, /Worst case/);
});

test("a scorecard shows the longest lag once [slow]", async (t) => {
  const indexed = `${healthy}table: { indexes: [{ partitionKey: status }] }\n`;
  const { run, read } = withFiles(t, {
    "a.yaml": indexed,
    "b.yaml": `${indexed}metrics: [indexLagMax]`,
  });
  await run("run a.yaml b.yaml --seed 1 --out o");
  t.deepEqual(read("o/overview.html").match(/(?<="col">)[^<]*lag[^<]*/g), [
    "Longest lag",
    "Index lag max",
  ]);
});

test("an earlier overview stays while its runs are replaced [slow]", async (t) => {
  const cli = createTestCli(t);
  const command = "run a.yaml b.yaml --seed 1 --verbose --out o".split(" ");
  for (const name of ["a.yaml", "b.yaml"]) writeFileSync(join(cli.directory, name), healthy);
  await cli.type(...command);
  const hasPage = () => existsSync(join(cli.directory, "o/overview.html"));
  const states = [hasPage()];
  const write = (text: string) => void (/^verdict/m.test(text) && states.push(hasPage()));
  await cli
    .with({ out: { write, isClosed: false, isTerminal: false, columns: 80 } })
    .type(...command);
  t.deepEqual(states, [true, true, true, true]);
});

test("a misspelled system does not hide the errors that depend on it", async (t) => {
  const file =
    "systems: [dynamdb]\nfaults: [{ at: 1s, crash: leadr }]\nexpect: { holds: [linearisable] }";
  t.regex(
    (await withFiles(t, { "a.yaml": file }).run("run a.yaml")).err,
    /dynamdb.*leadr.*linearisable/s,
  );
});

test("clients that overwrite each other do not change the label of a linearizable store [slow]", async (t) => {
  const { run } = withFiles(t, {
    "a.yaml": `systems: [dynamodb, dynamodb-partition]
workload: { rate: 60/s, requests: read-then-put, reads: strong, keys: 1 }
faults: [{ at: 1s, partition: [a, [b, c]], for: 4s }]
duration: 6s`,
  });
  for (const command of ["run", "compare"])
    t.regex(
      (await run(`${command} a.yaml --no-report`)).text,
      /✖ dynamodb:strong \(CP\)|Gave up availability \(CP\) ✖ dynamodb/,
    );
});

test("the row of a case that stopped early states a loss that is already known [slow]", async (t) => {
  const { run } = withFiles(t, {
    "healthy.yaml": healthy,
    "stops.yaml": `systems: dynamodb
workload: { rate: 20/s, writes: 80%, reads: strong, keys: 20 }
faults: [{ at: 1s, partition: [leader, followers], for: 3s }]
duration: 20s
cases:
  - { name: W=1, settings: { writeQuorum: 1 } }
  - { name: W=2 }`,
  });
  for (const files of ["stops.yaml", "stops.yaml healthy.yaml"]) {
    const { text } = await run(`run ${files} --seed 7 --max-events 5000 --no-report`);
    t.regex(text, /W=1:? \d+ writes lost; run stopped early, result unknown/);
  }
});
