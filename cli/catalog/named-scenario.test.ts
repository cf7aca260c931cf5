import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

function createCli(t: ExecutionContext, files: Record<string, string> = {}) {
  const cli = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cli.directory, name), text);
  return (line: string) => cli.type(...line.split(" "));
}

async function runBoth(t: ExecutionContext, name: string, command: string, flags: string) {
  const type = createCli(t);
  await type(`new scenario copy.yaml --from ${name}`);
  const run = async (scenario: string) => {
    const { code, out, err } = await type(
      `${command} ${scenario} ${flags} --seed 1 --no-report --json`,
    );
    t.is(err, "");
    return { code, ...JSON.parse(out) };
  };
  return [await run(name), await run("copy.yaml")];
}

test("a name takes a path, as its copy does [slow]", async (t) => {
  const [named, copy] = await runBoth(t, "leader-crash", "run", "--set faults.0.for=2s --for 8s");
  t.like(named.cases[0].faults[0], { from: 5e6, until: 7e6 });
  t.like(copy, { code: named.code, fingerprint: named.fingerprint });
});

test("a name and its copy have one verdict if a flag cuts the timeline", async (t) => {
  const [named, copy] = await runBoth(t, "leader-crash", "run", "--length 3s");
  t.like(copy, { code: named.code, verdict: named.verdict, fingerprint: named.fingerprint });
});

test("a copy with cases is compared like the original [slow]", async (t) => {
  const flags = "--systems dynamodb-partition,dynamo --rate 5/s --length 8s";
  const [named, copy] = await runBoth(t, "network-partition", "compare", flags);
  t.is(copy.code, 0);
  t.deepEqual(copy.systems, named.systems);
});

test("an edited copy of a topic holds, and has no sentence about the original [slow]", async (t) => {
  const cli = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, before, after, original] of [
    ["hot-partition-throttling", "rate: 40/s", "rate: 80/s", /writes to one key/],
    ["quorum-writes", "writeQuorum: 1 }", "writeQuorum: 3 }", /at W=1|alone/i],
    ["leader-election", "[dynamodb]", "[mongodb]", /lease/],
  ] as const) {
    const file = join(cli.directory, `${name}.yaml`);
    await cli.type("new", "scenario", file, "--from", name);
    const copy = readFileSync(file, "utf8");
    t.true(copy.includes(before), name);
    writeFileSync(file, copy.replace(before, after));
    const { code, out } = await cli.type("run", file, "--seed", "1", "--no-report", "--json");
    const { explanation, outcome } = JSON.parse(out);
    t.is(code, 0, name);
    t.notRegex(JSON.stringify([explanation, outcome]), original, name);
  }
});

test("an edited expectation applies to a demonstration with edited faults [slow]", async (t) => {
  const flags = "--set faults.0.for=2s --set expect.maxOutage=100ms --seed 1 --no-report";
  t.is((await createCli(t)(`run leader-crash ${flags}`)).code, 1);
});

test("an invalid path of a name is a usage error", async (t) => {
  const { code, err } = await createCli(t)("run leader-crash --set faults.1.for=2s");
  t.is(code, 254);
  t.regex(err, /faults has no entry "1": expected faults\.0/);
});

test("a path keeps the cases that expect only a failure [slow]", async (t) => {
  const { code, out } = await createCli(t)(
    "plan burst-capacity --set table.wcu=30 --max-throttled 1% --no-report",
  );
  t.is(code, 1);
  t.regex(out, /no burst capacity/);
});

const cases = `systems: [dynamodb-partition]
workload: { rate: 10/s }
duration: 1s
cases:
  - { name: healthy }
  - { name: crash, faults: [{ at: 1s, crash: leader }], duration: 2s }`;

test("each case of a file is a column with the fingerprint of its run [slow]", async (t) => {
  const type = createCli(t, { "f.yaml": cases });
  const read = async (command: string) =>
    JSON.parse((await type(`${command} f.yaml --seed 1 --no-report --json`)).out);
  const { systems, differsByCase, loadEnds } = await read("compare");
  t.deepEqual([differsByCase, loadEnds], [true, 2e6]);
  t.deepEqual(
    [systems.healthy.fingerprint, systems.crash.fingerprint],
    (await read("run")).cases.map(({ fingerprint }: { fingerprint: string }) => fingerprint),
  );
  t.deepEqual(Object.keys((await read("compare --systems crash")).systems), ["crash"]);
  t.regex(
    (await type("compare f.yaml --systems dynamo")).err,
    /no case "dynamo": expected healthy/,
  );
  t.like((await read("run --system dynamo")).cases, [{ system: "dynamo" }, { system: "dynamo" }]);
});

test("a case that no plan supports makes the advice unknown, but a run measures its workers [slow]", async (t) => {
  const type = createCli(t, {
    "f.yaml": `systems: [dynamodb]
table: { wcu: 100 }
workload: { writes: 100%, keys: 100 }
duration: 2s
cases:
  - { name: day, workload: { rate: 40/s } }
  - { name: import, phases: { calm: { until: 1s, rate: 10/s }, load: { workers: 1, thinkTime: 500ms } } }`,
  });
  t.regex(JSON.parse((await type("advise f.yaml --json")).out).answer, /^Unknown\..*\bload\b/);
  const limit = "--set expect.metrics.requestsThrottled.max=0";
  t.regex((await type(`run f.yaml --seed 1 --no-report ${limit}`)).out, /^verdict: holds/m);
});

test("the compared case of a demonstration rejects expectations", async (t) => {
  const file = `${cases}\ndemonstration: { compared: { expect: { maxOutage: 1s } } }`;
  const { code, err } = await createCli(t, { "f.yaml": file })("compare f.yaml");
  t.is(code, 254);
  t.regex(err, /expect does not apply to the compared case/);
});

const gate = `systems: [dynamodb-partition]
workload: { rate: 10/s, writes: 100% }
duration: 6s
expect: { maxOutage: 100ms }`;

test("explore does not pass an expectation that it cannot check", async (t) => {
  const type = createCli(t, {
    "f.yaml": gate,
    "g.yaml": gate.replace(/expect.*/, ""),
    "h.yaml": gate.replace("maxOutage: 100ms", "holds: linearizable"),
  });
  const flags = "--crashes 1 --firings 0 --operations 1";
  const { code, out, err } = await type(`explore f.yaml ${flags}`);
  t.is(code, 2);
  t.regex(err, /does not use workload, duration and expect/);
  t.regex(out, /does not check "write outage at most 100 ms"/);
  t.is((await type(`explore g.yaml ${flags}`)).code, 0);
  t.is((await type(`explore h.yaml ${flags}`)).code, 2, "the file's check covers eventual reads");
  t.regex((await type("explore g.yaml --set duration=1s")).err, /duration is a path/);
});

test("fuzz finds faults that violate a file's expectation, and its command repeats them [slow]", async (t) => {
  const type = createCli(t, { "f.yaml": gate });
  t.is((await type("run f.yaml --seed 1 --no-report")).code, 0);
  const { code, out } = await type("fuzz f.yaml --seeds 1..5 --jobs 1 --no-shrink");
  t.is(code, 1);
  const [, command] = /replay: npx quorate (run fuzz:f\.yaml --seed \d)/.exec(out)!;
  t.is((await type(`${command} --no-shrink --report-only --out one`)).code, 1);
  t.regex((await type("replay one/config.json")).out, /same|identical/);
});
