import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { readQuorateHistory } from "../../../properties/checks/history-files/quorate-history.ts";
import { formatOperation } from "../../../properties/outcome/operation-text.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { formatRunFile, parseRunFile } from "../../run-store/run-file.ts";

function createFile(t: ExecutionContext, text: string) {
  const cli = createTestCli(t);
  const [file, folder] = [join(cli.directory, "file.yaml"), join(cli.directory, "out")];
  writeFileSync(file, text);
  const type = (command: string, ...flags: string[]) =>
    cli.type(command, file, "--jobs", "1", ...flags);
  const run = (...flags: string[]) => type("run", "--seed", "1", ...flags);
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  return { cli, folder, type, run, read };
}

const limited = `
systems: [dynamodb-partition]
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, crash: leader }]
duration: 4s
expect: { metrics: { availability: { min: 1 } } }`;

test("expectations, comparisons, studies and pages name the run's deadline [slow]", async (t) => {
  const { run, type, folder, read } = createFile(t, limited);
  t.regex((await run("--no-report")).out, /✖ served within 1\ss +at least 100 % .* failed/);
  const timeout = ["--set", "client.timeout=300ms"];
  for (const text of [
    (await run(...timeout, "--out", folder, "--no-shrink")).out,
    read("report.html"),
    (await type("compare", ...timeout, "--seed", "1", "--verbose", "--no-report")).out,
    (await type("sweep", ...timeout, "--seeds", "1..2")).out,
  ]) {
    t.true(/served within 300\sms/.test(text), text.slice(0, 2_000));
    t.is(/.{0,80}within the deadline/.exec(text)?.[0], undefined);
  }
});

test("the outcome and the requests use the same word for a read level", async (t) => {
  const { run, folder, read } = createFile(t, "{ systems: [postgres:local+strong], duration: 1s }");
  await run("--out", folder);
  t.is(JSON.parse(read("results.json")).cases[0].facts.staleness.reads, "eventual");
  const get = readQuorateHistory(read("history.jsonl"))[0]!.operations.find(
    ({ kind }) => kind === "get",
  )!;
  t.is(get.consistency, "strong");
  t.regex(formatOperation(get), /: eventual /);
});

test("a failure rate counts each seed once [slow]", async (t) => {
  const { type } = createFile(t, limited);
  const sweep = async (...flags: string[]) =>
    JSON.parse((await type("sweep", ...flags, "--json")).out);
  const failing = await sweep("--seeds", "1..4", "--baseline");
  t.like(failing, { runs: 8, broken: 4, failureShare: { high: 1 } });
  t.is(failing.scenarios[0].failureShare.low.toFixed(2), "0.51");
  const cli = createTestCli(t);
  const files = [1, 2, 3, 4].map((number) => join(cli.directory, `file-${number}.yaml`));
  for (const file of files) writeFileSync(file, "{ systems: [dynamodb-partition], duration: 1s }");
  const { out } = await cli.type("sweep", ...files, "--seeds", "1..1", "--jobs", "1");
  const page = readFileSync(join(cli.directory, /\S+sweep\.html/.exec(out)![0]), "utf8");
  for (const text of [out, page.replaceAll(/<(script|style).*?<\/\1>/gs, "")])
    t.notRegex(text, /confidence|too few|median|worst seed|1 to 1|of 1 seed/i);
});

test("provisioned cost and utilization follow the table's capacity [slow]", async (t) => {
  const measure = async (table: string, more = "") => {
    const { run } = createFile(
      t,
      `{ systems: [dynamodb], table: ${table}, workload: { rate: 10/s, writes: 100% }, duration: 4s, ${more} }`,
    );
    const { out, err, code } = await run("--json", "--no-report");
    t.is(code, 0, err);
    const metrics = JSON.parse(out).cases[0].measures;
    return (name: string) => metrics[name]?.value ?? Number.NaN;
  };
  // A WCU costs 650 µ$ per hour, and an RCU 130 µ$.
  const price = (wcuSeconds: number) => (wcuSeconds * 650 + 4 * 100 * 130) / 3_600;
  const fixed = await measure("{ wcu: 2000, rcu: 100 }");
  t.is(fixed("provisionedCost").toFixed(3), price(4 * 2_000).toFixed(3));
  t.is(fixed("capacityUtilization").toFixed(6), (fixed("writeUnits") / (4 * 2_020)).toFixed(6));
  const raised = await measure(
    "{ wcu: 100, rcu: 100 }",
    "faults: [{ at: 1s, update-table: { wcu: 500 } }], settings: { capacityUpdateDelay: 1s }",
  );
  const changedAt = raised("lastCapacityChangeTime");
  t.is(
    raised("provisionedCost").toFixed(3),
    price(100 * changedAt + 500 * (4 - changedAt)).toFixed(3),
  );
  const onDemand = await measure(
    "{ name: orders }",
    "expect: { metrics: { capacityUtilization: { min: 30%, max: 100% } } }",
  );
  const usedPrice = onDemand("provisionedCost") * onDemand("capacityUtilization");
  t.is(usedPrice.toFixed(3), ((onDemand("writeUnits") * 650) / 3_600).toFixed(3));
  t.true(onDemand("provisionedToOnDemandCostRatio") > 0);
});

test("--reads strong is rejected for a file's GSI, and applies to its LSI [slow]", async (t) => {
  const withIndex = (keys: string) =>
    createFile(
      t,
      `
systems: [dynamodb]
table: { sortKey: sk, indexes: [{ name: by-state, ${keys} }] }
workload: { rate: 20/s, requests: { put: 1, query: 1 }, index: by-state, attributes: { state: 3 } }
duration: 1s`,
    );
  const gsi = withIndex("partitionKey: state");
  const { code, err } = await gsi.run("--reads", "strong");
  t.is(code, 254);
  t.regex(err, /by-state is a GSI.*remove --reads strong/s);
  // Release 0.4.0 accepted the flag and sent eventually consistent queries.
  await gsi.run("--reads", "eventual", "--out", gsi.folder);
  const { run } = parseRunFile(gsi.read("config.json"), "config.json");
  const stored = { ...run, version: "0.4.0", load: { reads: "strong" } };
  writeFileSync(join(gsi.folder, "config.json"), formatRunFile(stored));
  const replay = await gsi.cli.type("replay", gsi.folder, "--json");
  t.is(replay.code, 1);
  t.like(JSON.parse(replay.out), { identical: false, recordedResult: { verdict: "holds" } });

  const lsi = withIndex("sortKey: state");
  t.like(await lsi.run("--reads", "strong", "--out", lsi.folder), { code: 0, err: "" });
  t.regex(lsi.read("history.jsonl"), /"f":"query".*"consistency":"strong"/);
});
