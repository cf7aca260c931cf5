import test from "ava";
import { createTestCli } from "./commands.test-helper.ts";

const words = ["run", "all-well", "--seed", "7", "--weather", "40", "--pct", "3"];

test("random faults are generated from the seed, and the history is still checked", async (t) => {
  const made = createTestCli(t);
  const { code, out } = await made.type(...words, "--json", "--no-report");
  t.is(code, 0);
  const { cases, replay } = JSON.parse(out) as {
    readonly replay: string;
    readonly cases: readonly {
      readonly faults: readonly { readonly name: string }[];
      readonly properties: readonly { readonly kind: string }[];
    }[];
  };
  const faults = cases[0]!.faults.map(({ name }) => name);
  t.is(faults.filter((name) => name === "priorities").length, 3);
  t.true(faults.length > 3);
  t.true(cases[0]!.properties.some(({ kind }) => kind === "history"));
  t.regex(replay, /--faults random:40 --pct 3$/);
});

test("a run with random faults replays exactly from its file", async (t) => {
  const made = createTestCli(t);
  await made.type(...words, "--out", "run", "--quiet");
  const { code, out } = await made.type("replay", "run");
  t.is(code, 0);
  t.regex(out, /\nidentical — /);
});

test("an invalid fault intensity is rejected with a one-sentence error", async (t) => {
  for (const text of ["0", "-1", "much", "1000", "0.001"]) {
    const { code, err } = await createTestCli(t).type("run", "all-well", "--weather", text);
    t.is(code, 254);
    t.regex(err, /expected 0.01 to 100, where|unknown option|argument missing/);
  }
  const { err } = await createTestCli(t).type("run", "all-well", "--pct", "0");
  t.is(
    err,
    'quorate: invalid --pct "0": expected the number of priority orders per run, at least 1\n',
  );
});
