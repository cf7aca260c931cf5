import test from "ava";
import { parse } from "yaml";
import type { LabEdit, LabLink } from "../../../../reports/browser/lab-protocol.ts";
import { loadTestCatalog } from "./lab-catalog.test-helper.ts";
import { runLabRequest, runLabSeeds } from "./lab-request.ts";
import { loadState } from "./lab-state.ts";

const load = async (link: LabLink, ...edits: readonly LabEdit[]) =>
  loadState({ link, edits }, await loadTestCatalog());
const run = async (link: LabLink, ...edits: readonly LabEdit[]) =>
  runLabRequest({ link, edits }, await loadTestCatalog());
const smallFile = "systems: [dynamodb]\nworkload: {rate: 2/s}\nduration: 2s\n";
const longLease = { kind: "value", name: "lease", value: "4s" } as const;

test("a file's seed applies, and the seed of a link or the Seed box replaces it [slow]", async (t) => {
  const file = `${smallFile}seed: 42\n`;
  t.like(await load({ file }), { seed: 42, state: { file } });
  t.like(await load({ file: smallFile }), { seed: 7, state: { file: smallFile } });
  const replaced = { seed: 7, state: { file: `${smallFile}seed: 7\n` } };
  t.like(await load({ file, seed: "7", v: "4" }), replaced);
  t.like(await load({ file }, { kind: "seed", value: "7" }), replaced);
});

test("a control writes its value into the file, where it outlasts other edits [slow]", async (t) => {
  const { state } = await load({ scenario: "leader-election" }, longLease);
  t.is(parse(state.file!).settings.leaderLease, "4s");
  const { choices } = await run({ file: state.file!.replace("60/s", "10/s") });
  t.regex(choices, /value="4s"[^>]* checked/);
  const own = await run({ file: smallFile }, { kind: "value", name: "leaderLease", value: "4s" });
  t.is(own.controls.lease!.value, "4s");
  t.is(parse(own.state.file!).settings.leaderLease, "4s");
});

test("a link's old names and values are written into the file as the new ones [slow]", async (t) => {
  const file = "systems: [cassandra]\nsettings: {hints: on}\nworkload: {rate: 2/s}\nduration: 2s\n";
  const { state } = await load({ file, set: "hints=off&zonesAre=nothing", seed: "7", v: "3" });
  t.deepEqual(parse(state.file!).settings, { hints: "off", zoneMapping: "none" });
});

test("a topic has its answer only while its seed and its controls are all that changed [slow]", async (t) => {
  const changed = await run({ scenario: "leader-election" }, longLease, {
    kind: "seed",
    value: "3",
  });
  const file = changed.state.file!;
  t.notRegex(file, /^answer:/m);
  t.is(changed.builtIn, "leader-election");
  t.regex(changed.html.result, /the old lease \(4\ss\)/);
  t.is((await load({ file: `# mine\n${file}` })).builtIn, "leader-election");
  for (const [from, to] of [
    ["60/s", "10/s"],
    ["leaderLease: 4s", "leaderLease: 3s"],
  ] as const) {
    const { builtIn, scenario } = await load({ file: file.replace(from, to) });
    t.deepEqual([builtIn, scenario.answer], [undefined, undefined], to);
  }
});

test("the spread of seeds runs the file, and names its own seed [slow]", async (t) => {
  const html = await runLabSeeds({ file: `${smallFile}seed: 42\n` }, {});
  t.true(html.includes('"replay":["npx quorate run lab.yaml --seed ",""]'));
  t.true(html.endsWith("Seed 42</h2>"));
});

// The playground gave these fingerprints while its links could change a scenario without a file.
for (const [parameters, fingerprint] of [
  ["scenario=leader-election&v=3", "d67baeef17d2b7b0"],
  ["scenario=leader-election&v=3&lease=4s", "0f6c578fd63e42da"],
  ["scenario=leader-election&v=3&set=lease%3D4s", "0f6c578fd63e42da"],
  ["scenario=leader-election&v=2", "2bb363de87c24236"],
  ["scenario=leader-election&v=3&set=client.timeout%3D1s%26workload.items%3D0", "2bb363de87c24236"],
  [
    'scenario=leader-crash&v=3&faults=[{"kind":"crash","machine":"storage-a","from":5000000,"until":10000000}]',
    "376bfbb11159cb51",
  ],
  ["scenario=gsi-lag&v=2&set=indexWcu%3D5", "b33b14dd81cc502c"],
  ["scenario=leader-crash&v=2&lease=4s", "26fe60264dc42b25"],
] as const) {
  test(`an old link becomes a file with the same run: ${parameters} [slow]`, async (t) => {
    const view = await run({ seed: "7", ...Object.fromEntries(new URLSearchParams(parameters)) });
    t.is(view.fingerprint, fingerprint);
    t.deepEqual(Object.keys(view.state), ["file"]);
    t.deepEqual((await load({ ...view.state, v: "4" })).state, view.state);
  });
}

test("an old link's faults replace those of every case, and their controls [slow]", async (t) => {
  const faults = '[{"kind":"pause","machine":"storage-a","from":1000000,"until":99000000}]';
  for (const scenario of ["leader-election", "cp-vs-ap"]) {
    const set = scenario === "cp-vs-ap" ? "partition=5s" : undefined;
    const file = parse((await load({ scenario, faults, set, v: "4" })).state.file!);
    t.deepEqual(file.faults, [
      { kind: "pause", machine: "storage-a", from: "1s", until: file.duration },
    ]);
    t.false(JSON.stringify([file.cases, file.controls]).includes("faults"), scenario);
  }
});

test("an old default goes only to the cases whose system has the setting [slow]", async (t) => {
  const { cases } = parse((await load({ scenario: "cp-vs-ap", v: "2" })).state.file!);
  t.deepEqual(
    cases.map(({ settings }: { settings?: { clockError: string } }) => settings?.clockError),
    [undefined, undefined, "10ms"],
  );
});

test("a scenario in code runs on any seed, and names the changes that it omits [slow]", async (t) => {
  const scenario = "two-writes-at-one-instant";
  const view = await run(
    { scenario, lease: "4s", seed: "1", v: "4" },
    { kind: "seed", value: "2" },
  );
  t.deepEqual([view.state, view.controls], [{ scenario, seed: "2" }, {}]);
  t.regex(
    view.html.announcements,
    /not edit it, because it is written in code.* link&#39;s lease\./,
  );
  await t.throwsAsync(load({ scenario }, longLease), { message: `${scenario} cannot be edited` });
});
