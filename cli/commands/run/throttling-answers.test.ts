/** The limits and losses that the output of a scenario file names. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function print(t: ExecutionContext, file: string, command = "run", seed = 1) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  const { out, err } = await type(command, "a.yaml", "--seed", `${seed}`, "--no-report");
  t.not(out, "", err);
  return out.replaceAll(/\s+/g, " ");
}

const createStrongFile = (rcu: number, more = "") => `systems: dynamodb
table: { sortKey: day, regions: [us-east-1, us-west-2, us-east-2], consistency: strong, witness: us-east-2, wcu: 100, rcu: ${rcu}${more} }
workload: { rate: 30/s, keys: 10, reads: strong }
duration: 10s
`;

test("a plan divides strong reads among the Regions that have clients [long]", async (t) => {
  t.regex(await print(t, createStrongFile(20), "plan"), /answer: Yes\./);
  t.regex(await print(t, createStrongFile(8), "plan"), /needs 10\.5 RCU and has 8/);
  t.regex(await print(t, createStrongFile(20, ", allRegions: false"), "plan"), /needs 21 RCU/);
});

test("a run does not compare the reads of all Regions with one Region's capacity [long]", async (t) => {
  const fault = "faults: [{ at: 2s, isolate: us-west-2, for: 6s }]";
  const isolated = await print(t, createStrongFile(20) + fault, "run", 92025);
  t.regex(isolated, /throttling reads at the fallback rate .* about 1\d RCU in the busiest Region/);
  t.regex(isolated, /capacity answer: Yes\./);
  const healthy = await print(t, createStrongFile(15));
  t.regex(healthy, /15 RCU, which Regions share only in the simulation.*capacity answer: Yes\./);
});

test("a yes that depends on retries names the overload [long]", async (t) => {
  const file = `systems: dynamodb
table: { partitionKey: id, sortKey: day, indexes: [{ name: by-state, partitionKey: state }], wcu: 10..200, indexWarmRcu: 18000 }
workload: { rate: 5..30/s, requests: { query: 1, read-then-put: 2, get: 1 }, keys: 200, shards: 4, sortKeys: time, attributes: { state: 3 }, index: by-state, length: 10s }
faults: [{ at: 1s, outage: b, for: 5s }]`;
  t.regex(
    await print(t, file, "run", 92012),
    /answer: Yes\. .* only with retries: .* 10 RCU, .* about 16 RCU\. That rate cannot last/,
  );
});

test("the answer starts with the limit that throttled the most [long]", async (t) => {
  const file = `systems: dynamodb
table: { wcu: 1, rcu: 20 }
workload: { rate: 10/s, requests: { transact-get: 2, scan: 1, read-then-put: 2 }, itemBytes: 3KB, keys: sequential:40, segments: 3, reads: strong }
duration: 8s
client: { attempts: 1 }`;
  const out = await print(t, file, "run", 92023);
  t.regex(out, /were throttled, [^:]*: table my-table needs \d+ RCU .* In addition, [^.]* 12 WCU/);
  t.notRegex(out, /The main limit/);
});

for (const [request, access, unit] of [
  ["transact-get", "reads", "RCU"],
  ["transact-put", "writes", "WCU"],
]) {
  test(`a workload of only ${request} names its limit [long]`, async (t) => {
    const file = `systems: dynamodb
table: { wcu: 20, rcu: 20 }
workload: { rate: 20/s, requests: { ${request}: 1 }, keys: 200 }
duration: 4s`;
    const row = `throttling ${access} at the table's provisioned capacity of 20 ${unit}, .* about \\d+ ${unit}`;
    t.regex(await print(t, file), new RegExp(row));
  });
}

test("overlapping losses are not shown as a breakdown [long]", async (t) => {
  const file = `systems: dynamodb
table: { regions: [us-east-1, us-west-2] }
workload: { rate: 40/s, requests: { read-then-put: 1 }, keys: 3 }
duration: 3s`;
  t.regex(
    await print(t, file),
    /updates lost \(.*can overlap with this one: .*\d+ writes overwritten/,
  );
});

const createWipeFile = (at: string) => `systems: cassandra
workload: { rate: 50/s, writes: 1, keys: 3 }
duration: 4s
faults:
${["a", "b", "c"].map((zone) => `  - { at: ${at}, wipe: storage-${zone}, for: 200ms }`).join("\n")}
`;

test("a bound on lost writes is unknown if unchecked writes could exceed it [long]", async (t) => {
  const bound = (max: number) =>
    print(t, `${createWipeFile("1s")}expect: { metrics: { lost: { max: ${max} } } }`);
  t.regex(await bound(0), /expected at most 0, but the survival of up to \d+ .*verdict: unknown/);
  t.notRegex(await bound(1_000), /but the survival/);
});

test("initial items are not counted as acknowledged writes [long]", async (t) => {
  const file = createWipeFile("3s").replace("writes: 1, keys: 3", "keys: 100, items: 100");
  t.regex(
    await print(t, `${file}expect: { holds: acknowledged-writes-survive }`),
    /lost \d+ of \d\d acknowledged writes and \d+ preloaded items/,
  );
});
