/** Scenarios in the user's own files behave like the built-in scenarios. */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

test("the scenario in the manual runs unchanged [slow]", async (t) => {
  const page = readFileSync(new URL("../../../docs/scenario-files.md", import.meta.url), "utf8");
  const [, code = ""] = /^```js\n([\s\S]*?)^```$/m.exec(page) ?? [];
  const { type } = createProject(t, { "mine.mjs": code });
  const { code: ended, err } = await type("run", "./mine.mjs", "--seed", "1", "--no-report");
  t.is(ended, 0, err);
});

const mine = `import { acknowledgedWritesSurvive, dynamodb, holds, openLoop, poisson } from "quorate";
import { region, scenario, seconds, uniformKeys } from "quorate";

export default scenario({
  name: "mine",
  topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })), ...region },
  workload: openLoop({ arrivals: poisson({ perSecond: 20 }), writes: 0.5, reads: "strong", keys: uniformKeys({ keys: 5 }) }),
  faults: [],
  duration: seconds(1),
  cases: [{ system: dynamodb(), expect: [holds(acknowledgedWritesSurvive)] }],
});
`;

/** Creates a project directory with the package installed, and a CLI that runs in it. */
function createProject(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const { directory } = consumer(t);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return createTestCli(t).with({ directory });
}

test("a scenario file runs, is stored, and can be replayed with the printed command [slow]", async (t) => {
  const { type, directory } = createProject(t, { "mine.mjs": mine, "mine.ts": mine });
  const run = await type("run", "./mine.mjs", "--seed", "1");
  t.is(run.code, 0, run.err);
  t.regex(run.out, /\nreplay: npx quorate run \.\/mine\.mjs --seed 1\n$/);
  t.deepEqual(readdirSync(join(directory, "store")), ["mine"]);
  const replay = await type("replay", "store/mine/latest", "--scenario", "mine.mjs", "--quiet");
  t.regex(replay.out, /^identical/);
  t.regex((await type("trace", "mine.mjs", "--seed", "1")).out, /^# mine\.mjs, seed 1\n/);
  t.is((await type("./mine.ts", "--quiet", "--no-report")).code, 0);
});

test("sweep workers load a scenario file, and a failure is shrunk [slow]", async (t) => {
  const { type, directory } = createProject(t, { "mine.mjs": mine });
  const flags = ["--bug", "ack-before-quorum"];
  const swept = await type("sweep", "./mine.mjs", "--seeds", "1..2", "--jobs", "2", ...flags);
  t.is(swept.code, 1, swept.err);
  t.regex(swept.out, /verdict: broken/);
  const [, file = ""] = /replay: npx quorate replay (\S+)/.exec(swept.out) ?? [];
  const { scenario } = JSON.parse(readFileSync(join(directory, file), "utf8"));
  t.is(scenario, "./mine.mjs");
  t.regex((await type("replay", file, "--scenario", scenario, "--quiet")).out, /^reproduced/);
});

/** The first is what `npm init -y` writes. */
const manifests = ['{ "type": "commonjs" }', "{}", '{ "type": "module" }'];

for (const manifest of manifests) {
  const files = {
    "package.json": manifest,
    "mine.ts": `import { length } from "./length.ts";\n${mine.replace("seconds(1)", "seconds(length)")}`,
    "length.ts": "export const length: number = 1;",
  };

  test(`a TypeScript scenario runs in a project with ${manifest}`, async (t) => {
    const { code, err } = await createProject(t, files).type("run", "mine.ts", "--no-report");
    t.is(code, 0, err);
  });

  test(`a syntax error in TypeScript has its line in a project with ${manifest}`, async (t) => {
    const { type } = createProject(t, { ...files, "length.ts": "export const length =\n  (1;" });
    t.regex((await type("run", "mine.ts")).err, /^quorate: length\.ts:2: SyntaxError: /);
  });
}

test("a TypeScript scenario can import a CommonJS file that exports a type", async (t) => {
  const { type } = createProject(t, {
    "package.json": manifests[0]!,
    "mine.ts": `import length from "./length.ts";\n${mine.replace("seconds(1)", "seconds(length)")}`,
    "length.ts": "export type Length = number;\nmodule.exports = 1 as Length;",
  });
  const { code, err } = await type("run", "mine.ts", "--no-report");
  t.is(code, 0, err);
});

const wrong: readonly (readonly [string, string, RegExp])[] = [
  [
    "a syntax error",
    mine.replace("seconds(1),", "seconds(1"),
    /^quorate: mine\.mjs:9: SyntaxError: missing \)/,
  ],
  [
    "an unknown name",
    mine.replace("seconds(1)", "second(1)"),
    /mine\.mjs:9: ReferenceError: second is/,
  ],
  ["a missing module", `import "nobody-has-this";\n${mine}`, /mine\.mjs:1: cannot find nobody/],
  ["no default export", mine.replace("default", "const x ="), /expected `export default scenario/],
  [
    "a missing field",
    mine.replace("duration: seconds(1),", ""),
    /is not a valid scenario: expected `duration`/,
  ],
  [
    "a misspelled field",
    mine.replace("faults", "fault"),
    /mine\.mjs:4: RangeError: unknown option "fault" for scenario\(\): did you mean faults\?/,
  ],
  [
    "a misspelled field of a plain object",
    mine.replace("faults", "fault").replace("default scenario(", "default ("),
    /mine\.mjs: unknown option "fault" for scenario\(\): did you mean faults\?/,
  ],
  [
    "a system in place of a scenario",
    "export default 7;",
    /is not a valid scenario: expected `topology`/,
  ],
  [
    "a misspelled fault",
    mine.replace("faults: []", 'faults: [{ kind: "crush", machine: "a" }]'),
    /mine\.mjs: Fault 1: there is no kind "crush"; the nearest is "crash"/,
  ],
  [
    "a property of an unknown kind",
    mine.replace("acknowledgedWritesSurvive)]", '{ kind: "histori", name: "p" })]'),
    /The property "p" has the kind "histori"; the nearest is "history"/,
  ],
  [
    "a checker that throws",
    mine.replace(
      "acknowledgedWritesSurvive)]",
      '{ kind: "history", name: "p",\n check: () => nobody.knows })]',
    ),
    /^quorate: mine\.mjs:11: ReferenceError: nobody is not defined\n$/,
  ],
];

for (const [what, text, sentence] of wrong) {
  test(`${what} is reported as an error in the user's file`, async (t) => {
    const { type } = createProject(t, { "mine.mjs": text });
    const { code, err } = await type("run", "./mine.mjs", "--no-report", "--quiet");
    t.regex(err, sentence);
    t.is(code, 254);
  });
}

test("the error for a missing file names the file", async (t) => {
  const { code, err } = await createTestCli(t).type("run", "./mine.mjs");
  t.deepEqual([code, err], [254, "quorate: cannot read ./mine.mjs: no such file\n"]);
});

test("a path with an unsupported extension is rejected", async (t) => {
  const { code, err } = await createTestCli(t).type("run", "./mine.mj");
  const expected = "expected a name that ends in .yaml, .json, .mjs, .js or .ts";
  t.deepEqual([code, err], [254, `quorate: unsupported scenario file "./mine.mj": ${expected}\n`]);
});

test("a name in lead that the run does not have gets a warning", async (t) => {
  const lead = 'lead: { metrics: ["lost", "longestOutag"], labels: { dynamodb: "Mine" } },';
  const { type } = createProject(t, { "mine.mjs": mine.replace("faults: [],", lead) });
  const { code, err } = await type("run", "./mine.mjs", "--seed", "1", "--no-report");
  t.is(code, 0);
  t.regex(err, /^quorate: warning: "longestOutag" in lead .*: did you mean longestOutage\?\n$/);
});

test("an error in a handler names its role and time, after the trace up to that point", async (t) => {
  const file = `import { ms, place, protocol } from "quorate";
const role = {
  name: "node",
  start: (_self, _setup, _disk, _at, effects) => (effects.setTimer("t", ms(2), ms(2)), {}),
  handle(_state, event) { if (event.kind === "timer") throw new Error("out of range"); },
};
export default protocol({ name: "p", timing: { failover: ms(100) }, deploy: ({ zones }) => ({
  machines: [{ name: "node", zone: "a" }],
  placements: [place({ address: "node", machine: "node", role, setup: {} })],
  entry: Object.fromEntries(zones.map(({ name }) => [name, "node"])),
}) });`;
  const { type } = createProject(t, { "p.mjs": file });
  for (const seed of ["1", "2", "3"]) {
    const { code, out, err } = await type("trace", "./p.mjs", "--seed", seed);
    t.is(code, 254);
    t.regex(err, /^quorate: p\.mjs:5: Error: out of range \(node at [\d.]+ ms: .*timer/);
    t.regex(out, /node +starts/);
  }
});

test("a role that no machine has when its fault begins is an input error", async (t) => {
  const losesItsIndex = `import { crash, ms, underTest } from "quorate";
    function trackPartitions([{ machine }]) {
      let now = 0;
      return {
        observer: { onStep: (_, world) => void (now = world.now) },
        listIndexes: () => (now < ms(200) ? ["by-state"] : []),
        listPartitions: () => [{ leader: machine, members: [machine] }],
      };
    }
    ${mine}`
    .replace(
      "dynamodb()",
      "underTest(dynamodb(), { invariants: [], faultTargets: { trackPartitions } })",
    )
    .replace(
      "faults: []",
      'faults: [crash({ machine: "index-leader", from: ms(900), until: ms(950) })]',
    );
  const { type } = createProject(t, { "mine.mjs": losesItsIndex });
  for (const seeds of ["--seed=1", "--seeds=1..2"]) {
    const { code, err } = await type("run", "./mine.mjs", seeds, "--jobs=1");
    t.is(code, 254, err);
    t.regex(err, /^quorate: .*refers to "index-leader", but the table has no GSI at 900 ?ms/);
  }
});

test("an import without its file's extension names the file", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "parts.ts"), "export {};");
  for (const [file, name] of [
    ["bare.ts", "./parts"],
    ["compiled.ts", "./parts.js"],
  ] as const) {
    writeFileSync(join(directory, file), `import "${name}";`);
    const { code, err } = await type("run", `./${file}`, "--no-report");
    t.is(code, 254);
    t.regex(err, /\.ts:1: cannot find .*; did you mean parts\.ts\?/);
  }
});

test("a project without Quorate is told to install it by its path, and not by its name", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "mine.mjs"), 'import "quorate/aws";');
  const { err } = await type("run", "./mine.mjs", "--no-report");
  t.regex(err, /cannot find quorate; run `npm install \/path\/to\/quorate`/);
});
