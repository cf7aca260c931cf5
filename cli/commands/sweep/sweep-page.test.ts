import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import type { StudyData } from "../../../reports/study/study-protocol.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { getOpenText } from "../../test/file-fuzzer/page-oracle.test-helper.ts";

const file = `systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, requests: add-one, keys: 2 }
faults: [{ at: 1s, isolate: eu-west-1, for: 1s }]
duration: 3s`;

test("the page leads with overwritten updates, and its commands replay its dots [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  await type(..."sweep a.yaml --seeds 1..2 --baseline --jobs 1 --out out".split(" "));
  const page = readFileSync(join(directory, "out/sweep.html"), "utf8");
  const [header] = /<header.*?<\/header>/s.exec(page)!;
  t.regex(header, /a\.yaml, seeds.*✖.*Updates overwritten on 2 of 2 seeds.*any of 4 runs/s);
  t.false(header.includes("confidence") || page.includes("read back"));
  const { points, metrics }: StudyData = JSON.parse(/id="study-data">([^<]*)/.exec(page)![1]!);
  const { name, label, spreads } = metrics[0]!;
  t.deepEqual([label, points.length], ["updates overwritten", 2]);
  for (const [index, { replay }] of points.entries()) {
    const [seed, value] = spreads[index]!.runs[1]!;
    const words = replay.join(String(seed)).split(" ").slice(2);
    const { cases } = JSON.parse((await type(...words, "--json", "--no-report")).out);
    t.is(cases[0].measures[name].value, value);
  }
});

test("a study's page and output have its question and its effect, in medians [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const lease = readFileSync(new URL("../../../docs/example/study-lease.yaml", import.meta.url));
  writeFileSync(join(directory, "a.yaml"), lease);
  const command = "run a.yaml --seeds 1..5 --vary leaderLease=1s,4s --jobs 1 --out out";
  const { out } = await type(...command.split(" "));
  const read = (name: string) => readFileSync(join(directory, "out", name), "utf8");
  const [short, long] = (JSON.parse(read("summary.json")).points as StudyPoint[]).map(
    ({ metrics }) => `${(metrics.longestOutage!.p50 / 1_000).toFixed(2)} s( to \\S+ s)?`,
  );
  const page = read("sweep.html").replaceAll(/<script.*?<\/script>/gs, "");
  for (const text of [out, getOpenText(page)].map((each) => each.replaceAll(/\s+/g, " "))) {
    t.regex(
      text,
      new RegExp(`outage rose( from|: it was) ${short} at leaderLease=1s (to|and) ${long} at 4s`),
    );
    t.notRegex(text, /±|no value was|✔/);
  }
  t.notRegex(page, /id="grid"/);
  t.regex(page, /<title>(How does the lease length.*?)<.*<h1[^>]*>\1</s);
  t.notRegex(out, /settings/);
});
