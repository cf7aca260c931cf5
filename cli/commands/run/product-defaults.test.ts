/** A name, and every level or client setting that a file omits, means the product's default. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function run(t: ExecutionContext, file: string, ...flags: string[]) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "f.yaml"), file);
  const seed = flags.includes("--seeds") ? [] : ["--seed", "1"];
  const { code, out, err } = await cli.type("run", "f.yaml", ...seed, "--no-report", ...flags);
  return { code, out, text: (out + err).replace(/\s+/g, " ") };
}

const readBack = (check: string) => `
workload: { rate: 50/s, writes: 100%, keys: 1000, readBack: { after: 0ms } }
duration: 2s
expect: { holds: [${check}] }`;

const failover = `
workload: { rate: 2/s, writes: 100% }
faults: [{ at: 1s, partition: [leader-zone, other-zones] }]
duration: 45s
expect: { holds: [acknowledged-writes-survive] }`;

for (const [system, level, keys] of [
  ["dynamodb", "dynamodb:strong", readBack("no-stale-reads")],
  ["dynamodb", "dynamodb:strong", readBack("linearizable")],
  ["cassandra", "cassandra:QUORUM", readBack("no-stale-reads")],
  ["postgres", "postgres:on", failover],
] as const)
  test(`plain ${system} fails ${/holds: .(.*)\]/.exec(keys)![1]}, and names ${level} [check]`, async (t) => {
    const plain = await run(t, `systems: [${system}]${keys}`, "--no-shrink");
    t.is(plain.code, 1, plain.text);
    t.true(plain.text.includes(`use ${level}`), plain.text);
    t.is((await run(t, `systems: [${level}]${keys}`)).code, 0);
  });

test("--system gives a plain name the same meaning [slow]", async (t) => {
  t.is((await run(t, `systems: [dynamodb]${failover}`, "--system", "postgres")).code, 1);
});

for (const [name, code, file] of [
  [
    "MongoDB serves local reads beside an arbiter",
    0,
    `systems: [mongodb]
settings: { arbiters: c }
workload: { rate: 10/s }
faults: [{ at: 1s, kill: follower }]
duration: 15s
expect: { metrics: { readsServed: { min: 99% } } }`,
  ],
  [
    "a DynamoDB client waits for a stalled load balancer",
    1,
    `systems: [dynamodb]
workload: { rate: 5/s, writes: 100% }
faults: [{ at: 2s, pause: balancer-a, for: 10s }]
duration: 15s
expect: { metrics: { writeLatencyWithFailuresMax: { max: 5s } } }`,
  ],
  [
    "a hot item exists without a table",
    1,
    `systems: [dynamodb]
workload: { rate: 400/s, writes: 0%, keys: 1, itemBytes: 100KB, reads: strong }
duration: 3s
expect: { metrics: { requestsThrottled: { max: 0 } } }`,
  ],
  [
    "a check of strong reads does not move the reads to the primary",
    2,
    `systems: [{ system: mongodb, settings: { readPreference: secondary } }]
workload: { keys: 5 }
duration: 3s
expect: { holds: strong-reads-linearizable }`,
  ],
  [
    "a put-if-absent finds no initial item",
    0,
    `systems: [dynamodb]
workload: { rate: 10/s, requests: put-if-absent }
duration: 1s
expect: { metrics: { acknowledged: { min: 5 } } }`,
  ],
] as const)
  test(`${name} [slow]`, async (t) => {
    const result = await run(t, file, "--no-shrink");
    t.is(result.code, code, result.text);
  });

test("a healthy Cassandra quorum passes on every seed [slow]", async (t) => {
  const file = `systems: [cassandra:QUORUM]
expect: { holds: [no-stale-reads, acknowledged-writes-survive] }`;
  const { code, text } = await run(t, file, "--seeds", "10", "--jobs", "1");
  t.is(code, 0, text);
});

test("a case with a table gives every case the same load [slow]", async (t) => {
  const file = `systems: [dynamodb]
duration: 1s
cases:
  - { name: plain }
  - { name: with a GSI, table: { indexes: [{ name: g, partitionKey: s }] } }`;
  const { setup } = JSON.parse((await run(t, file, "--json")).out);
  t.like(setup.simulated, [{ load: "200 requests/s" }, { load: "200 requests/s" }]);
});

test("compare names the level that would meet an expectation [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "f.yaml"), `systems: [dynamodb]${readBack("no-stale-reads")}`);
  const { code, out } = await type("compare", "f.yaml", "--seed", "1", "--no-report");
  t.is(code, 1);
  t.regex(out, /use\s+dynamodb:strong/);
});

test("a warning about two identical systems names no setting", async (t) => {
  const { text } = await run(t, "systems: [postgres, mysql]\nduration: 1s");
  t.regex(text, /mysql: this case ran exactly like "postgres"/);
});
