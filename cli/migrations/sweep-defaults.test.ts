import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
const released = new URL("../test/released/0.9.0/", import.meta.url);

function createCli(t: ExecutionContext) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  cpSync(released, directory, { recursive: true });
  const path = (name: string) => join(directory, name);
  const read = (name: string) => readFileSync(path(name), "utf8");
  return { path, read, type: (line: string) => type(...line.split(" ")) };
}

const findReplay = (out: string): string =>
  /^(?:worst seed|full report): npx quorate (.*)$/m.exec(out)![1]!;

for (const [name, expected] of [
  ["cassandra", /^run cassandra.yaml --seed \d --set writeConsistency=QUORUM /],
  ["postgres", /--system postgres --seed \d --set synchronousStandbys=1/],
] as const)
  test(`the replay command of an old sweep repeats its run: ${name} [slow]`, async (t) => {
    const { type, read } = createCli(t);
    const command = findReplay((await type(`merge ${name}-one.jsonl ${name}-two.jsonl`)).out);
    t.regex(command, expected);
    const shard = command.includes("--seed 1") ? "one" : "two";
    const { fingerprint } = JSON.parse(read(`${name}-${shard}.jsonl`).split("\n")[1]!);
    t.like(JSON.parse((await type(`${command} --json --no-report`)).out), { fingerprint });
  });

test("the page of an old sweep has the old defaults, and its merged file does not [slow]", async (t) => {
  const { type, read } = createCli(t);
  await type("merge cassandra-one.jsonl cassandra-two.jsonl --out all/results.jsonl");
  await type("stored all");
  t.regex(
    read("all/sweep.html"),
    /sweep cassandra.yaml --seeds 1..2 --set writeConsistency=QUORUM/,
  );
  t.notRegex(read("all/sweep.html"), /--seed 1(?! --set)/);
  t.notRegex(read("all/results.jsonl"), /writeConsistency/);
});

test("each point of an old study keeps its values [slow]", async (t) => {
  const { type, path } = createCli(t);
  writeFileSync(path("small.yaml"), "systems: dynamodb\nduration: 1s");
  const command = findReplay((await type("merge study-one.jsonl study-two.jsonl")).out);
  t.regex(command, /--set failureDetectionTimeout=\ds --set client.timeout=1s .*reads=strong$/);
});

test("each cell of an old fault matrix gets the old defaults [slow]", async (t) => {
  const { type, path, read } = createCli(t);
  for (const name of ["matrix-one.jsonl", "matrix-two.jsonl"])
    writeFileSync(path(name), gunzipSync(readFileSync(path(`${name}.gz`))));
  await type("merge matrix-one.jsonl matrix-two.jsonl --out all/results.jsonl");
  await type("stored all");
  t.regex(read("all/sweep.html"), /run all.cells.\S+ --seed 1 --set client.timeout=1s/);
  t.notRegex(read("all/sweep.html"), /--seed 1(?! --set)/);
});

test("a command names the old version if its file is missing or is code [slow]", async (t) => {
  const { type, path, read } = createCli(t);
  rmSync(path("cassandra.yaml"));
  writeFileSync(path("mine.mjs"), 'throw new Error("loaded");');
  for (const file of ["cassandra.yaml", "mine.mjs"]) {
    writeFileSync(
      path("old.jsonl"),
      read("cassandra-one.jsonl").replaceAll("cassandra.yaml", file),
    );
    const { out, err } = await type("merge old.jsonl");
    t.is(findReplay(out), `run ${file} --seed 1 # needs quorate 0.9.0`);
    t.is(err, "");
  }
});
