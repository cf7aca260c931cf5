import { writeFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const table = "wcu: 40000, rcu: 40000, partitions: 200";

async function run(t: ExecutionContext, ...flags: readonly string[]): Promise<string> {
  const { type, directory } = createTestCli(t);
  writeFileSync(`${directory}/f.yaml`, `systems: [dynamodb]\ntable: { ${table} }\nduration: 300ms`);
  const { out, err } = await type("run", "f.yaml", "--seed", "1", "--no-report", ...flags);
  return (out + err).replaceAll(/\s+/g, " ");
}

test("the hottest key of YCSB's workload A fits a partition at 30,000 requests per second [slow]", async (t) => {
  const preset = await run(t, "--workload", "preset:ycsb-a", "--scale", "30");
  t.regex(preset, / cost \$[\d,.]+ per month /);
  t.notRegex(preset, /throttled|cannot (last|sustain)|Assumed: [^.]*(rate|writes|keys) /);
  const zipf = await run(t, "--rate", "30000/s", "--writes", "50%", "--keys", "zipf:0.99:1000");
  t.regex(zipf, /annot last: one partition|would be throttled/);
});

test("a plan's worst moment keeps the preset's distribution and requests [slow]", async (t) => {
  const flags = ["--workload", "preset:ycsb-f", "--wcu", "10", "--rcu", "10", "--no-report"];
  const { out } = await createTestCli(t).type("plan", ...flags);
  t.regex(out, /--keys scrambled-zipf:0\.99:1000\b/);
  // Half of the 1,000 operations per second read and then write.
  t.regex(out, /--writes 0\.3333 .*--rate 1500\/s/);
});

test("--duration sets the length of a preset, but not of a request log [slow]", async (t) => {
  const { type } = createTestCli(t);
  const flags = ["--workload", "preset:ycsb-c", "--scale", "0.1", "--no-report"];
  t.regex((await type("plan", ...flags, "--duration", "1h")).out, /360,000 requests in 1\sh/);
  const { out } = await type("run", "all-well", ...flags, "--duration", "500ms", "--seed", "1");
  t.regex(out, /requests +[3-6]\d of [3-6]\d served/);
  const { code, err } = await type("plan", "--workload", "log.csv", "--duration", "1h");
  t.is(code, 254);
  t.regex(err, /--duration can be combined with --workload only for a preset/);
});
