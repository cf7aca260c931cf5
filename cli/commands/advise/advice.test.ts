import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { createPaint } from "../../terminal/terminal.ts";
import { type Advice, computeAdvice } from "./advice.ts";
import { renderAdvice } from "./advice-summary.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

const load = ["--seed", "1", "--wcu", "5", "--rate", "30/s", "--writes", "1", "--length", "6s"];

test("each fix is tried on the same workload, and its command reproduces the trial [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, out } = await type("advise", ...load, "--json");
  t.is(code, 0);
  const { asItIs, cures } = JSON.parse(out) as Advice;
  t.true(asItIs.served < asItIs.requests);
  const onDemand = cures.find(({ what }) => what === "on-demand mode")!;
  t.is(onDemand.served, onDemand.requests);
  t.is(onDemand.requests, asItIs.requests);
  t.true(onDemand.month! > asItIs.month!);
  const words = onDemand.replay.split(" ").slice(2);
  const again = JSON.parse((await type(...words, "--json", "--no-report")).out);
  t.like(again, { throttledShare: 0, monthlyCost: onDemand.month });
});

test("advice is available at the end of a run and for a stored run [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const during = await type("run", "my-table", ...load, "--out", "here", "--advise");
  t.regex(during.out, /\npossible fixes\n[\s\S]+--on-demand[\s\S]+\nverdict: holds — /);
  const afterwards = await type("advise", "here");
  t.is(afterwards.code, 0);
  t.true(during.out.includes(afterwards.out));
});

test("a run that advise does not support is rejected with the reason", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const other = await type("run", "leader-crash", "--seed", "1", "--advise");
  t.is(other.code, 254);
  t.regex(other.err, /--advise needs my-table or a DynamoDB table .* leader-crash does not have/);
  const none = await type("advise", "nowhere.csv");
  t.is(none.code, 254);
  t.regex(none.err, /nowhere\.csv: no such file or directory/);
});

test("a metrics file is planned for its own length, with the given target [slow]", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  // 600 million writes, far more than could be converted to requests.
  const Datapoints = Array.from({ length: 600 }, (_, minute) => ({
    Timestamp: new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString(),
    Sum: 1_000_000,
  }));
  const metrics = JSON.stringify({ Label: "ConsumedWriteCapacityUnits", Datapoints });
  writeFileSync(join(directory, "metrics.json"), metrics);
  const { out } = await type(
    "advise",
    "metrics.json",
    "--keys",
    "1M",
    "--wcu",
    "100",
    "--max-throttled",
    "1%",
    "--json",
  );
  const { length, maxThrottled, cures } = JSON.parse(out) as Advice;
  t.deepEqual([length, maxThrottled], [600 * 60_000_000, 0.01]);
  t.regex(cures[0]!.replay, /^npx quorate plan --workload metrics\.json /);
  t.is((await type("advise", "--max-throttled", "lots")).code, 254);
});

test("the page of a plan lists alternatives with their flags", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  await type("plan", ...load, "--out", "plan.html");
  t.regex(readFileSync(join(directory, "plan.html"), "utf8"), /On-demand mode[\s\S]+--on-demand/);
});

test("the headline has the recommendation, the cheapest fit's risk and the deciding default [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const flags = ["--rate", "11000/s", "--writes", "1", "--warm-wcu", "40000", "--length", "2h"];
  const { answer, notes, warnings } = JSON.parse(
    (await type("advise", ...flags, "--json")).out,
  ) as Advice;
  t.regex(answer, /^Recommended: \d shards per partition key.*also with 20% more traffic\./);
  t.regex(answer, /The cheapest fit costs .* but throttles 1\d.* with 20% more traffic\./);
  t.regex(answer, /If keys are evenly spread \(--keys 10000\), the current configuration meets/);
  const text = (await type("advise", ...flags)).out.replaceAll(/\s+/g, " ");
  for (const sentence of [answer, ...warnings])
    t.true(text.includes(sentence.replaceAll(/\s/g, " ")));
  // The start of the table decides nothing here, so only the JSON has that assumption.
  t.regex(notes.join(), /\(--start\)/);
  t.notRegex(text, /\(--start\)/);
});

test("a hot key that needs sharding only with more traffic is traced to the default keys [slow]", (t) => {
  const load = { rate: "9000/s", writes: "1", warmWcu: "40000", length: "2h" };
  const parameters = { scenario: "my-table", seed: 1, mode: "fast", changes: {}, load } as const;
  const { advice } = computeAdvice({ load, skipsLatency: true }, parameters);
  const { answer } = advice;
  t.regex(answer, /If keys are evenly spread \(--keys 10000\), the application needs no change/);
  const io = memoryIo({ directory: "." });
  const text = renderAdvice(advice, createPaint(io.out, io, false), 100);
  t.regex(text, /\npossible fixes\n.* per month\n.* current configuration\n/);
});
