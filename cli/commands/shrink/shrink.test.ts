import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const wrong = ["shrink", "all-well", "--seed", "1", "--bug", "ack-before-quorum"];

test("a failing seed is shrunk to a file that reproduces it and describes each operation [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type(...wrong, "--out", "least.json");
  t.is(code, 1);
  t.regex(out, /^Shrunk to \d requests? and 0 faults in .* \(from /);
  t.regex(out, /\n {2}[\d.]+ s {2}client-[abc]-1 r\d+ put key-\d=\d+: ok at [\d.]+ s\n/);
  t.regex(
    out,
    /\nreplay: npx quorate replay least\.json\nverdict: broken — "acknowledged writes are durable"/,
  );
  const replay = await type("replay", "least.json", "--json");
  t.is(replay.code, 0);
  const { reproduced, identical, property } = JSON.parse(replay.out);
  t.deepEqual(
    { reproduced, identical, property },
    { reproduced: true, identical: true, property: "acknowledged-is-durable" },
  );
  await type(...wrong, "--out", "again.json");
  const text = (name: string) => readFileSync(join(directory, name), "utf8");
  t.is(text("again.json"), text("least.json"));
});

test("a shrunk scenario passes once its cause is removed [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  await type(...wrong, "--out", "least.json");
  const path = join(directory, "least.json");
  const mend = (change: (file: Record<string, unknown>) => object) =>
    writeFileSync(path, JSON.stringify(change(JSON.parse(readFileSync(path, "utf8")))));
  mend((file) => ({ ...file, changes: {} }));
  const { code, out } = await type("replay", "least.json", "--quiet");
  t.is(code, 1);
  t.is(out, 'not reproduced — "acknowledged writes are durable" no longer fails.\n');
  mend((file) => ({ ...file, faults: [{ says: "", fault: { kind: "crush" } }] }));
  const damaged = await type("replay", "least.json");
  t.is(damaged.code, 254);
  t.true(damaged.err.includes('least.json is invalid: Fault 1: there is no kind "crush"'));
});

test("a failure that cannot be shrunk is skipped for one that can, and is reported if it was selected [slow]", async (t) => {
  const { type } = createTestCli(t);
  const { code, out } = await type("shrink", "two-breaks", "--seed", "1");
  t.is(code, 1);
  t.regex(out, /\nverdict: broken — always-broken fails: as always\.\n$/);
  const alone = await type("shrink", "two-breaks", "--seed", "1", "--property", "alone");
  t.is(alone.code, 2);
  t.regex(alone.out, /^verdict: unknown — cannot shrink alone: the check must still fail/);
});

test("a seed without failures has nothing to shrink", async (t) => {
  const { code, out } = await createTestCli(t).type("shrink", "all-well", "--seed", "1");
  t.is(code, 0);
  t.is(out, "verdict: holds — no check fails on this seed, so there is nothing to shrink.\n");
});

test("a failing sweep ends by shrinking its shortest failures [slow]", async (t) => {
  const { type } = createTestCli(t);
  const words = [
    "sweep",
    "all-well",
    "--bug",
    "ack-before-quorum",
    "--seeds",
    "1..2",
    "--jobs",
    "1",
  ];
  const { code, out } = await type(...words, "--out", "found");
  t.is(code, 1);
  const [, path = ""] = /\nreplay: npx quorate replay (\S+)\n/.exec(out) ?? [];
  t.regex(path, /^found\/all-well-\d-dynamodb-acknowledged-is-durable\.json$/);
  t.is((await type("replay", path)).code, 0);
});

test("a shortened run is replayed with the same length", async (t) => {
  const { type } = createTestCli(t);
  const words = ["run", "two-cases", "--seed", "3", "--for", "500ms", "--main-only", "--quiet"];
  t.is((await type(...words, "--out", "short")).code, 0);
  const { code, out } = await type("replay", "short", "--quiet");
  t.is(code, 0);
  t.true(out.startsWith("identical — "));
});

test("pinned draws in an edited file take effect, and invalid ones are reported [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = JSON.parse((await type(...wrong, "--json")).out);
  const replay = (change: object) => {
    writeFileSync(join(directory, "edited.json"), JSON.stringify({ ...file, ...change }));
    return type("replay", "edited.json", "--json");
  };
  const [put] = file.operations;
  const pin = {
    request: put.ids[0],
    kind: "message",
    subject: `put from client to router-${put.zone}`,
    index: 0,
    value: 7_000,
  };
  t.like(JSON.parse((await replay({ pinnedDraws: [pin] })).out), {
    reproduced: true,
    identical: false,
  });
  for (const [change, message] of [
    [{ pinnedDraws: [{ ...pin, kind: "mesage" }] }, /"pinnedDraws\[0\].kind" is "mesage".*message/],
    [{ pinnedDraws: [{ ...pin, value: -1 }] }, /value" should be an integer/],
    [{ pinnedDraws: [{ ...pin, window: 0 }] }, /either "request" or "window"/],
    [{ operations: [put, put] }, /request ID \d+ is used twice/],
    [{ drawSeed: undefined }, /require a "drawSeed"/],
  ] as const) {
    const { code, err } = await replay(change);
    t.is(code, 254);
    t.regex(err, message);
  }
  const { code, out } = await replay({ breaks: { property: "assertions", reason: "" } });
  t.is(code, 1, "a fixed assertion has no row in the result, but is a valid check");
  t.regex(out, /assertions no longer fails/);
});

test("a failure that the injected bug did not cause is reported as such", async (t) => {
  const { out } = await createTestCli(t).type(
    "shrink",
    "two-breaks",
    ...wrong.slice(2),
    "--property",
    "always-broken",
  );
  t.regex(out, /\nThe check also fails without the injected bug\.\n/);
});

test("an interrupted shrink writes the smallest failing run so far [slow]", async (t) => {
  const cli = createTestCli(t);
  const interrupted = cli.with({ receivesSignals: true, askedToEnd: async () => {} });
  const { code, out, err } = await interrupted.type(...wrong, "--out", "least.json");
  t.is(code, 1);
  t.is(err, "quorate: interrupted; the file has the smallest failing run found so far\n");
  t.regex(out, /^Shrinking was interrupted or reached its event limit/m);
  t.regex((await cli.type("replay", "least.json", "--quiet")).out, /^reproduced/);
});

test("a large table keeps only the initial items that the remaining requests use [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = {
    systems: ["cassandra"],
    table: {},
    workload: { rate: 20, keys: "zipf:0.99:2000" },
    faults: [{ at: "1s", partition: ["a", ["b", "c"]], for: "3s" }],
    duration: "5s",
    expect: { holds: ["no-stale-reads"] },
  };
  writeFileSync(join(directory, "stale.json"), JSON.stringify(file));
  const { out } = await type("shrink", "stale.json", "--seed", "1", "--out", "least.json");
  t.regex(out, /^Shrunk to 2 requests and 1 fault/);
  t.like(JSON.parse((await type("replay", "least.json", "--json")).out), { identical: true });
  await type("run", "least.json", "--out", "least", "--no-shrink");
  const history = readFileSync(join(directory, "least/history.jsonl"), "utf8");
  t.is(new Set(history.match(/"key-\d+"/g)).size, 1);
});
