import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function shrinkFile(t: ExecutionContext, text: string, seed = 1) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), text);
  const path = join(directory, "a.json");
  const shrunk = await type("shrink", "a.yaml", "--seed", String(seed), "--out", "a.json");
  const saved = shrunk.code === 1 ? JSON.parse(readFileSync(path, "utf8")) : undefined;
  const replay = (change: object = {}) => {
    writeFileSync(path, JSON.stringify({ ...saved, ...change }));
    return type("replay", "a.json", "--quiet");
  };
  return { ...shrunk, saved, replay };
}

test("shrink shows the joins that a failure needs, and drops the others [slow]", async (t) => {
  const { out, saved, replay } = await shrinkFile(
    t,
    `systems: [cassandra:QUORUM]
topology: { zones: { a: 3, b: 3, c: 3 } }
settings: { clockError: 0s }
workload: { rate: 20/s, keys: 100, items: 100, writes: 5% }
faults: [{ at: 5s, join: [storage-a-2, storage-a-3, storage-b-2, storage-b-3], streaming: false }]
duration: 12s
expect: { holds: [no-stale-reads] }`,
  );
  t.regex(out, /^Shrunk to 1 request, 0 faults and 2 operator steps .* and 4 operator steps in/);
  t.regex(out, /5\.000000 s {2}step \(necessary\): join of storage-a-2\n/);
  t.regex((await replay()).out, /^reproduced — .* with the same events/);
  t.regex((await replay({ steps: saved.steps.slice(1) })).out, /^not reproduced/);
  const moved = await replay({ steps: [{ ...saved.steps[0], at: 1 }] });
  t.is(moved.code, 254);
  t.regex(moved.err, /a step can be removed, but not added or moved/);
});

const gate = `systems: [dynamodb-partition]
workload: { rate: 10/s, writes: 100% }
duration: 6s
`;

for (const [name, text, seed] of [
  ["a crash", "faults: [{ at: 1s, crash: leader }]", 1],
  ["random faults", "randomFaults: { intensity: 3, kinds: [crash] }", 1],
] as const) {
  test(`a limit that is violated by ${name} is shrunk to one necessary fault [slow]`, async (t) => {
    const file = `${gate}${text}\nexpect: { maxOutage: 100ms }`;
    const { code, out, saved, replay } = await shrinkFile(t, file, seed);
    t.is(code, 1);
    t.regex(out, /^Shrunk to \d requests? and 1 fault /);
    t.regex(out, /verdict: broken — "write outage at most 100\sms" fails/);
    t.regex((await replay()).out, /^reproduced — "write outage .* with the same events/);
    t.true(saved.faults[0].necessary);
    t.regex((await replay({ faults: [] })).out, /^not reproduced/);
  });
}

test("a lower limit is not shrunk to a workload that misses it without the fault [slow]", async (t) => {
  const fault = "faults: [{ at: 1s, crash: leader }]\nclient: { attempts: 1 }\n";
  const limit = (min: number) =>
    `${gate}${fault}expect: { metrics: { putsPerSecond: { min: ${min} } } }`;
  const { code, saved, replay } = await shrinkFile(t, limit(9));
  t.is(code, 1);
  t.true(saved.operations.length >= (9 * saved.length) / 1e6);
  t.regex((await replay({ faults: [] })).out, /^not reproduced/);
  const unrelated = await shrinkFile(t, limit(90));
  t.is(unrelated.code, 2);
  t.regex(unrelated.out, /must not also fail without the faults/);
});
