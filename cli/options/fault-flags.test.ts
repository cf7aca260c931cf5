import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../commands.test-helper.ts";

interface Ran {
  readonly fingerprint: string;
  readonly replay: string;
  readonly cases: readonly {
    readonly faults: readonly { readonly name: string; readonly about: string }[];
    readonly properties: readonly { readonly name: string }[];
  }[];
}

const words = ["run", "all-well", "--seed", "7"];
const crash = { kind: "crash", machine: "storage-c", from: 90_000, until: 90_500 };

test("--faults random gives the same faults as --weather with the same intensity [slow]", async (t) => {
  const ran = async (...flags: readonly string[]): Promise<Ran> =>
    JSON.parse(
      (await createTestCli(t).type(...words, ...flags, "--json", "--no-report")).out,
    ) as Ran;
  const one = await ran("--faults", "random:40");
  t.is(one.fingerprint, (await ran("--weather", "40")).fingerprint);
  t.true(one.cases[0]!.faults.length > 0);
  t.is((await ran("--faults", "random")).fingerprint, (await ran("--weather", "1")).fingerprint);
});

test("a schedule replaces the scenario's faults, and the run replays without the file [slow]", async (t) => {
  const made = createTestCli(t);
  const file = join(made.directory, "storm.json");
  writeFileSync(file, `\uFEFF${JSON.stringify([crash])}\r\n`);
  const given = await made.type(...words, "--faults", "storm.json", "--json", "--out", "run");
  t.is(given.code, 0, given.err);
  const { cases, replay } = JSON.parse(given.out) as Ran;
  t.deepEqual(
    cases[0]!.faults.map(({ name, about }) => `${name} ${about}`),
    ["crash storage-c"],
  );
  t.false(cases[0]!.properties.some(({ name }) => name.startsWith("reached")));
  t.regex(replay, / --faults storm\.json$/);
  writeFileSync(file, "[]");
  t.regex((await made.type("replay", "run")).out, /\nidentical — /);
});

const invalidSchedules: readonly (readonly [content: string, sentence: RegExp])[] = [
  [
    '{"kind":"crash"}',
    /^quorate: storm\.json: The fault schedule is .*; expected a list of faults\.\n$/,
  ],
  ['[{"kind":"crush"}]', /storm\.json: Fault 1: there is no kind "crush"; the nearest is "crash"/],
  [
    JSON.stringify([{ ...crash, machine: "storage-x" }]),
    /refers to the unknown machine "storage-x"; .* "storage-a"/,
  ],
  [
    JSON.stringify([crash, { ...crash, from: 9e9, until: 9.1e9 }]),
    /storm\.json: Fault 2 starts at .*; expected a time before the workload ends at /,
  ],
];

for (const [content, sentence] of invalidSchedules) {
  test(`an invalid schedule is rejected: ${content}`, async (t) => {
    const made = createTestCli(t);
    writeFileSync(join(made.directory, "storm.json"), content);
    const { code, err } = await made.type(...words, "--faults", "storm.json");
    t.is(code, 254);
    t.regex(err, sentence);
  });
}

test("an invalid intensity and a missing file are rejected", async (t) => {
  const { err } = await createTestCli(t).type(...words, "--faults", "random:much");
  t.is(
    err,
    'quorate: invalid --faults "random:much": expected random:0.01 to random:100, where 1 is the normal intensity\n',
  );
  t.regex(
    (await createTestCli(t).type(...words, "--faults", "storm")).err,
    /^quorate: cannot read the /,
  );
  const both = await createTestCli(t).type(...words, "--faults", "random", "--weather", "2");
  t.regex(both.err, /--weather is an alias of --faults random: use only one of them/);
});
