import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { protocolTemplate } from "../new/protocol-template.ts";

const starter = protocolTemplate("store");

function project(t: ExecutionContext, code: string) {
  const { directory } = consumer(t);
  writeFileSync(join(directory, "store.mjs"), code);
  return createTestCli(t).with({ directory });
}

const fuzzStore = ["fuzz", "./store.mjs", "--jobs", "1"];

test("a correct protocol passes, and the output states the evidence [slow]", async (t) => {
  const { type, directory } = project(t, starter);
  const { code, out } = await type(...fuzzStore, "--seeds", "1..12", "--out", "out", "--verbose");
  t.is(code, 0, out);
  t.regex(out, /faults +\d+ injected, in 12 of 12 runs/);
  t.regex(out, /checked +acknowledged-writes-survive, linearizable/);
  t.regex(readFileSync(join(directory, "out/sweep.html"), "utf8"), /injected, in 12 of 12 runs/);
});

test("a timed search stops at the first failure, which can be rerun and replayed [slow]", async (t) => {
  const { type } = project(t, starter.replace("of disk.records", "of []"));
  const { code, out } = await type(...fuzzStore, "--time", "20s", "--json");
  t.is(code, 1);
  const { runs, planned, broken, groups, shrunk } = JSON.parse(out);
  t.deepEqual([broken, planned], [1, runs]);
  t.is((await type(...groups[0].shortest.replay.split(" ").slice(2), "--no-report")).code, 1);
  t.is((await type("replay", shrunk[0], "--scenario", "./store.mjs")).code, 0);
});

const silent = starter.replace("if (isWrite) effects.persist(", "if (isWrite) void (");

for (const [name, code] of [
  ["a protocol that never acknowledges a write does not pass", silent],
  [
    "a scenario that checks only linearizability does not pass if no write is acknowledged",
    silent.replace(/expect: \[.*\]/, "expect: [holds(linearizable)] }]"),
  ],
] as const) {
  test(`${name} [slow]`, async (t) => {
    const { type } = project(t, code);
    const codes = new Set<number>();
    for (let seed = 1; seed <= 50 && codes.size < 2; seed += 1) {
      const seeds = `${seed}..${seed}`;
      const { code, out } = await type(...fuzzStore, "--seeds", seeds, "--no-shrink");
      codes.add(code);
      // Only the runs that keep writing after the recovery time can show that writes are stuck.
      t.regex(out, code === 1 ? /no\s+write\s+succeeded/ : /no write was acknowledged/);
    }
    t.true(codes.size === 2 && codes.has(1) && codes.has(2));
  });
}

test("an exception in the protocol is reported as the user's error, with its line", async (t) => {
  const { type } = project(
    t,
    starter.replace("if (isWrite) effects.persist(", "if (isWrite) missing("),
  );
  const { code, out } = await type(...fuzzStore, "--seeds", "1..2", "--quiet");
  t.is(code, 254);
  t.regex(out, /threw an exception; the first was store\.mjs:\d+: ReferenceError/);
});

test("a file may export just the protocol [slow]", async (t) => {
  const { type } = project(t, starter.slice(0, starter.indexOf("export default")));
  const { code, out } = await type(...fuzzStore, "--seeds", "1..2", "--verbose");
  t.is(code, 0);
  t.regex(out, /linearizable/);
});

test("bad input is rejected with its cause", async (t) => {
  const cases: readonly (readonly [string, RegExp])[] = [
    ["fuzz casandra", /did you mean cassandra\?/],
    ["fuzz dynamo --time soon", /invalid --time "soon"/],
    ["fuzz dynamo --shard 1/2", /expected --seeds/],
    ["fuzz dynamo --bug nothing", /nothing/],
    ["fuzz dynamo --set nothing=1", /unknown setting "nothing"/],
    ["sweep cassandra", /quorate fuzz cassandra/],
    ["sweep fuzz:dynamo --guided", /generates a new deployment for each seed/],
    ["run fuzz:dynamo --for 1s", /generates its own machines/],
  ];
  for (const [line, message] of cases) {
    const { code, err } = await createTestCli(t).type(...line.split(" "));
    t.is(code, 254, line);
    t.regex(err, message);
  }
});

const declaring = (fields: string): string =>
  starter
    .slice(0, starter.indexOf("export default"))
    .replace("  deploy:", `  ${fields},\n  deploy:`);
const guaranteed = (more = ""): string =>
  `guarantees: [{ kind: "linearizability", property: linearizable, scope: "", ${more} }]`;

test("a protocol whose only guarantee is never exercised does not pass [slow]", async (t) => {
  const { type } = project(t, declaring(guaranteed()).replace("else effects.send(", "else void ("));
  t.is((await type(...fuzzStore, "--seeds", "1..2")).code, 2);
});

test("an exemption that returns false leaves the check on", async (t) => {
  const { type } = project(
    t,
    declaring(guaranteed("exemption: () => false")).replace("of disk.records", "of []"),
  );
  t.is((await type(...fuzzStore, "--seeds", "1..20", "--no-shrink")).code, 1);
});

test("a store that restarts its version numbers is still linearizable [slow]", async (t) => {
  const { type } = project(t, starter.replace("return state;", "return { ...state, writes: 0 };"));
  const { code, out } = await type(...fuzzStore, "--seeds", "1..12");
  t.is(code, 0, out);
});

test("a wrong declaration is rejected", async (t) => {
  const cases: readonly (readonly [string, RegExp])[] = [
    ["guarantee: []", /did you mean guarantees\?/],
    ["guarantees: [linearizable]", /as its `property`/],
    [guaranteed("exemptions: 1"), /did you mean exemption\?/],
    ['timing: { failover: "300ms" }', /such as ms\(300\)/],
  ];
  for (const [fields, message] of cases) {
    const { code, err } = await project(t, declaring(fields)).type(...fuzzStore);
    t.is(code, 254, fields);
    t.regex(err, message);
  }
});

test("a response that is sent before the flush is found", async (t) => {
  const early =
    "if (isWrite) effects.send(event.from, applyOnce(state, request));\n if (isWrite) effects.persist(";
  const { type } = project(t, starter.replace("if (isWrite) effects.persist(", early));
  t.is((await type(...fuzzStore, "--seeds", "1..100", "--no-shrink")).code, 1);
});

test("the header of a generated run shows the settings of its own seed", async (t) => {
  const { type } = createTestCli(t);
  const readSettings = async (...flags: readonly string[]) => {
    const { out } = await type("run", "fuzz:mongodb", "--max-events", "10", ...flags);
    return out.split("\n\n")[0]!.match(/\S+=\S+/g);
  };
  t.notDeepEqual(
    await readSettings("--seed", "1", "--no-report", "--verbose"),
    await readSettings("--seed", "2", "--no-report", "--verbose"),
  );
  t.deepEqual(await readSettings("--seeds", "1..2", "--set", "chaining=off", "--verbose"), [
    "chaining=off",
  ]);
});

test("an accessor that returns a bad value is the user's error", async (t) => {
  const { directory } = consumer(t);
  const raft = readFileSync(new URL("../../../docs/example/raft.ts", import.meta.url), "utf8");
  writeFileSync(
    join(directory, "raft.ts"),
    raft.replace("=> state.commitIndex", "=> state.commit"),
  );
  const { type } = createTestCli(t).with({ directory });
  const { code, err } = await type("run", "./raft.ts", "--seed", "1", "--no-report");
  t.is(code, 254);
  t.regex(err, /raft\.ts:\d+: RangeError: logInvariants\(\): commitIndex returned undefined/);
});
