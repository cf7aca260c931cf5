import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import test from "ava";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import {
  createProject,
  failingCheck,
  formatModule,
  formatProtocol,
  formatSpread,
  idleInvariant,
  rollbackFields,
  rollbackFile,
  weakMongoDb,
} from "./project.test-helper.ts";

const once = "--seed 1 --jobs 1 --no-report --no-shrink";
const compared = "--seed 1 --jobs 1 --no-report --systems";
const lostWrites = formatModule(
  `{ system: ${weakMongoDb}, expect: [q.holds(q.acknowledgedWritesSurvive)] }`,
  rollbackFields,
);

test("a copy's check fails under a setting that gives up its guarantee [check]", async (t) => {
  const file = {
    ...rollbackFile,
    demonstration: true,
    expect: { holds: "acknowledged-writes-survive" },
  };
  const { type } = createProject(t, { "a.yaml": JSON.stringify(file) });
  t.is((await type(`run a.yaml ${once}`)).code, 0);
  t.regex((await type(`run a.yaml ${once} --set writeConcern=1`)).text, /broken.*lost 28 among/);
});

test("a module's check fails under a workload flag, and is named under other faults [check]", async (t) => {
  const { type } = createProject(t, { "a.mjs": lostWrites });
  t.regex((await type(`run ./a.mjs ${once} --rate 10/s`)).text, /broken.*lost 28 of/);
  t.regex(
    (await type(`run ./a.mjs ${once} --faults random`)).text,
    /holds.*"acknowledged writes survive" was not checked, because the faults were changed.*set isRequired/,
  );
});

const failing = `expect: [q.holds(${failingCheck})]`;

for (const [place, [code, systems]] of Object.entries({
  "a module": [formatModule(`{ system: q.dynamodb(), ${failing} }`), "dynamodb,postgres"],
  "a spread": [formatSpread(failing), "dynamodb,postgres"],
  "a second case": [
    formatModule(
      `{ system: q.dynamodb(), expect: [] }, { name: "two", system: q.dynamodb(), ${failing} }`,
    ),
    "dynamodb,postgres",
  ],
  "a database with a column per level": [lostWrites, "mongodb"],
}))
  test(`compare fails the check of ${place} in its own column only [check]`, async (t) => {
    const { type } = createProject(t, { "a.mjs": code! });
    const { code: exitCode, out } = await type(`compare ./a.mjs ${compared} ${systems} --json`);
    t.is(exitCode, 1);
    t.is(
      Object.values(JSON.parse(out).systems).filter((each) => Object(each).expectations).length,
      1,
    );
  });

test("a fault matrix applies a bound from a path or a copy, and names an expected failure [check]", async (t) => {
  const copy = { demonstration: true, systems: ["dynamodb-partition"], workload: { rate: "3/s" } };
  const { type } = createProject(t, {
    "bound.yaml": JSON.stringify({ ...copy, expect: { maxOutage: "1ms" } }),
    "failure.yaml": JSON.stringify({
      ...copy,
      expect: { violated: "acknowledged-writes-survive" },
    }),
  });
  const run = (words: string) => type(`run ${words} --faults each --jobs 1 --no-report`);
  t.is((await run("leader-crash --set expect.maxOutage=1ms --set workload.rate=5/s")).code, 1);
  t.is((await run("bound.yaml")).code, 1);
  t.regex((await run("failure.yaml")).text, /holds.*survive is violated" was not checked/);
});

for (const own of [
  `q.reached("split-started")`,
  `q.breaks(q.acknowledgedWritesSurvive, "expected")`,
])
  test(`a setting keeps ${own.split("(")[0]} beside the expectations of a built-in scenario`, async (t) => {
    const inherited = `...first.expect.filter(({ property }) => property.kind === "figure")`;
    const { type } = createProject(t, { "a.mjs": formatSpread(`expect: [${inherited}, ${own}]`) });
    const { code, text } = await type(`run ./a.mjs ${once} --set leaderLease=4s`);
    t.is(code, 2);
    t.regex(text, /split-started|acknowledged writes survive/);
  });

test("a bound that is added to a copy applies under a listed value of a control [check]", async (t) => {
  const { type, path } = createProject(t);
  await type("new scenario a.yaml --from leader-election");
  const copy = readFileSync(path("a.yaml"), "utf8");
  writeFileSync(path("a.yaml"), copy.replace("expect: {", "expect: { maxOutage: 3s,"));
  t.regex((await type(`run a.yaml ${once}`)).text, /holds.*met the file's 3 expectations/);
  t.is((await type(`run a.yaml ${once} --set lease=4s`)).code, 1);
});

for (const answer of [undefined, "It depends."])
  test(`a varied setting fails the bound of a demonstration ${answer ? "with" : "without"} an answer [check]`, async (t) => {
    const file = {
      ...{ demonstration: true, answer, systems: ["dynamodb"], duration: "12s" },
      workload: { rate: "20/s", writes: "100%" },
      faults: [{ at: "1s", crash: "leader" }],
      expect: { maxOutage: "4s" },
      vary: { leaderLease: ["2s", "8s"] },
    };
    const { type } = createProject(t, { "a.yaml": JSON.stringify(file) });
    const { text } = await type("run a.yaml --seeds 1..1 --jobs 1 --no-report --no-shrink");
    t.regex(text, /broken — a check failed in 1 of 2 runs/);
  });

for (const [label, command, code] of [
  ["replicas converge", "fuzz", formatProtocol({ guarantee: "q.replicasConverge" })],
  ["no lost updates", "fuzz", formatProtocol({ guarantee: "q.noLostUpdates" })],
  ["mine", "fuzz", formatProtocol({ invariant: idleInvariant })],
  [
    "no lost updates",
    "sweep --faults random",
    formatModule(
      '{ system: q.cassandra({ writeConsistency: "QUORUM" }), expect: [q.holds(q.noLostUpdates)] }',
    ),
  ],
])
  test(`${command} is unknown if "${label}" has nothing to examine in ten runs [check]`, async (t) => {
    const { type } = createProject(t, { "a.mjs": code! });
    for (const [seeds, verdict] of [
      [3, "holds"],
      [10, "unknown"],
    ]) {
      const { text } = await type(`${command} ./a.mjs --seeds ${seeds} --jobs 1`);
      t.regex(text, new RegExp(`${verdict} — .*"${label}" was not checked, because`));
    }
  });

test("a sweep need not exercise every guarantee of a protocol [check]", async (t) => {
  const { type } = createProject(t, { "a.mjs": formatProtocol({ guarantee: "q.noLostUpdates" }) });
  t.regex(
    (await type("sweep ./a.mjs --seeds 10 --jobs 1")).text,
    /holds.*"no lost updates" was not/,
  );
});

const commonFlags = [
  "--rate 10/s",
  "--writes 100%",
  "--faults none",
  "--faults random",
  "--set client.timeout=3s",
];

for (const words of [
  "scenario a.mjs",
  "protocol a.mjs",
  ...coreScenarios.map((name) => `scenario a.yaml --from ${name}`),
])
  test(`the unedited file of new ${words} passes under common flags [check]`, async (t) => {
    const { type } = createProject(t);
    await type(`new ${words}`);
    for (const flags of commonFlags) {
      const { code, text } = await type(`run ./${words.split(" ")[1]} ${once} ${flags}`);
      t.is(code, 0, `${flags}: ${text}`);
    }
  });

test("run and compare name the limit of a system that they leave out", async (t) => {
  const systems = [{ system: "postgres", expect: { maxOutage: "1s" } }, "cassandra:QUORUM"];
  const file = { systems, workload: { rate: "10/s" }, duration: "1s" };
  const { type } = createProject(t, { "a.yaml": JSON.stringify(file) });
  for (const line of [`run a.yaml ${once} --system`, `compare a.yaml ${compared}`])
    t.regex(
      (await type(`${line} cassandra:QUORUM`)).text,
      /not checked for "postgres", because only other/,
    );
});

test("compare --pacelc has its own faults, so it names a module's check [check]", async (t) => {
  const { type } = createProject(t, {
    "a.mjs": formatModule(`{ system: q.dynamodb(), ${failing} }`),
  });
  t.regex(
    (await type(`compare ./a.mjs ${compared} dynamodb --pacelc`)).out,
    /"mine" was not checked/,
  );
});

test("a limit on a copy's second database applies when a command selects that database", async (t) => {
  const cases = [
    { name: "one", system: "dynamodb" },
    { name: "two", system: "cassandra:ONE", expect: { metrics: { requests: { max: 1 } } } },
  ];
  const file = { demonstration: true, cases, workload: { rate: "10/s" }, duration: "1s" };
  const { type } = createProject(t, { "a.yaml": JSON.stringify(file) });
  for (const line of [`run a.yaml ${once} --system`, `compare a.yaml ${compared}`]) {
    t.is((await type(`${line} cassandra:ONE`)).code, 1);
    t.regex((await type(`${line} postgres:on`)).text, /holds.*not checked for "two"/);
  }
});

test("a spread's failure is not replayed by the built-in name, and a path gets the true error", async (t) => {
  const { path, type } = createProject(t, { "a.mjs": formatSpread(failing) });
  const { q, default: spread } = await import(pathToFileURL(path("a.mjs")).href);
  const { message } = t.throws(() => q.everySeedHolds(spread, { seeds: 1, shrinkBudget: 0 }));
  t.regex(message, /everySeedHolds\(scenario/);
  t.notRegex(message, /npx quorate run/);
  t.regex((await type(`run ./a.mjs ${once} --set faults.0.at=2s`)).text, /works only in a YAML/);
});
