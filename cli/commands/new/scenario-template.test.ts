/** A file from `quorate new scenario` works like a built-in scenario. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

async function begun(t: ExecutionContext, file: string) {
  const { directory } = consumer(t);
  const { type } = createTestCli(t).with({ directory });
  const made = await type("new", "scenario", file);
  t.is(made.code, 0, made.err);
  t.regex(made.out, new RegExp(`run it   npx quorate run \\./${file} --seed 1\n$`));
  return { directory, type, path: `./${file}` };
}

for (const file of ["mine.mjs", "mine.js", "mine.ts"]) {
  test(`a new scenario in ${file} runs and writes a report [slow]`, async (t) => {
    const { directory, type, path } = await begun(t, file);
    const { code, out, err } = await type("run", path, "--seed", "1", "--out", "here");
    t.is(code, 0, err + out);
    t.regex(out, /verdict: holds/);
    t.true(existsSync(join(directory, "here/report.html")));
  });
}

test("a new scenario accepts a request log and workload flags, and can be swept and shrunk [slow]", async (t) => {
  const { directory, type, path } = await begun(t, "mine.mjs");
  const times = Array.from({ length: 60 }, (_, line) => `${line / 20},PutItem,key-${line % 7},500`);
  writeFileSync(join(directory, "log.csv"), ["time,operation,key,bytes", ...times, ""].join("\n"));
  const replayed = await type("run", path, "--seed", "1", "--workload", "log.csv", "--json");
  t.is(replayed.code, 0, replayed.err);
  t.is(JSON.parse(replayed.out).cases[0].measures.requests.value, 60);
  const told = await type(
    "run",
    path,
    "--seed",
    "1",
    "--rate",
    "20/s",
    "--length",
    "1s",
    "--quiet",
  );
  t.is(told.code, 0, told.err);
  const flags = ["--seeds", "1..1", "--jobs", "1", "--for", "1s", "--bug", "ack-before-quorum"];
  const swept = await type("sweep", path, ...flags);
  const [, least = ""] = /replay: npx quorate replay (\S+)/.exec(swept.out) ?? [];
  t.is(JSON.parse(readFileSync(join(directory, least), "utf8")).scenario, path, swept.out);
});

test("a file name that Node cannot load is rejected", async (t) => {
  const { code, err } = await createTestCli(t).type("new", "scenario", "mine.txt");
  t.is(code, 254);
  t.is(
    err,
    'quorate: unsupported file name "mine.txt": expected a name that ends in .yaml, .yml, .json, .mjs, .js, .ts or .mts\n',
  );
});

test("--from copies a named scenario, with its fingerprint [slow]", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type } = createTestCli(t).with({ scenarios });
  const getFingerprint = async (name: string) =>
    JSON.parse((await type("run", name, "--seed", "3", "--json")).out).fingerprint;
  const original = await getFingerprint("leader-crash");
  for (const file of ["copy.yaml", "copy.json"]) {
    t.is((await type("new", "scenario", file, "--from", "leader-crash")).code, 0);
    t.is(await getFingerprint(`./${file}`), original);
  }
  for (const [file, name, message] of [
    ["other.yaml", "leader-crush", /did you mean leader-crash, /],
    ["other.yaml", "billing", /billing is written in code.+healthy-day/],
    ["other.mjs", "leader-crash", /expected new scenario FILE\.yaml/],
  ] as const) {
    const { code, err } = await type("new", "scenario", file, "--from", name);
    t.is(code, 254);
    t.regex(err, message);
  }
});
