import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const figure = {
  row: "reads that see the write at once",
  model: "pbs",
  with: { reads: 1, writes: 1 },
  measure: "freshReads",
  samples: 20_000,
  published: 0.974,
  tolerance: 0.01,
};

async function validated(t: ExecutionContext, content: unknown, ...more: readonly string[]) {
  const here = createTestCli(t);
  const text = typeof content === "string" ? content : JSON.stringify(content);
  writeFileSync(join(here.directory, "mine.json"), text);
  return here.type("validate", "mine.json", ...more);
}

test("a user's row holds, is broken with a wrong parameter, and is unknown with too few samples [slow]", async (t) => {
  const slowWrites = { ...figure.with, writeDelay: "exponential 5ms" };
  const rows = [figure, { ...figure, with: slowWrites }, { ...figure, samples: 50 }];
  const { code, out, err } = await validated(t, { rows }, "--json");
  t.is(err, "");
  t.is(code, 1);
  const { verdict, rows: judged } = JSON.parse(out);
  t.is(verdict, "broken");
  t.deepEqual(
    judged.map((each: { readonly verdict: string }) => each.verdict),
    ["holds", "broken", "unknown"],
  );
  t.is((await validated(t, { rows: [figure] })).code, 0);
  t.is((await validated(t, { rows: [{ ...figure, samples: 50 }] })).code, 2);
});

test("a known disagreement is shown, but only other rows decide the exit code [slow]", async (t) => {
  const missed = { ...figure, published: 0.5, disagreement: "The disks differ." };
  const { code, out } = await validated(t, { rows: [{ ...figure, calibration: true }, missed] });
  t.is(code, 0);
  t.regex(out, /\(calibration\).*✖ disagrees.*Known disagreement: The disks differ\./s);
  t.regex(out, /1 of 2 metrics is within tolerance of the published value, 1 is known to disagree/);
  t.is((await validated(t, { rows: [missed] })).code, 1);
  t.is((await validated(t, { rows: [figure, missed, { ...figure, published: 0.5 }] })).code, 1);
});

test("toleranceBelow applies only to lower values [slow]", async (t) => {
  const check = async (published: number) =>
    (await validated(t, { rows: [{ ...figure, published, tolerance: 0.1, toleranceBelow: 0.01 }] }))
      .code;
  t.deepEqual([await check(0.9), await check(1)], [0, 1]);
});

test("the parameters printed by --json give the same results when read from a file [slow]", async (t) => {
  const first = await validated(t, { seed: 7, rows: [figure] }, "--json");
  const { parameters, rows } = JSON.parse(first.out);
  t.is((await validated(t, parameters, "--json")).out, first.out);
  t.is((await validated(t, first.out, "--json")).out, first.out);
  t.true(rows[0].measured.from < rows[0].measured.value);
});

test("a row can be compared with a metric of another model [slow]", async (t) => {
  const delay = "exponential 5ms";
  const delays = { writeDelay: delay, acknowledgeDelay: delay, readDelay: delay };
  const model = { ...delays, respondDelay: delay, writerKeepsCopy: true };
  const published = { model: "pbs", with: model, measure: "freshReads", samples: 20_000 };
  const row = { ...figure, model: "dynamo", with: { delay }, samples: 1_000, tolerance: 0.1 };
  const { writerKeepsCopy: _, ...apart } = model;
  const rows = [
    { ...row, published },
    { ...row, published: { ...published, with: apart } },
  ];
  const { out } = await validated(t, { rows }, "--json");
  const judged: { readonly verdict: string; readonly published: number }[] = JSON.parse(out).rows;
  t.deepEqual(
    judged.map(({ verdict }) => verdict),
    ["holds", "broken"],
  );
  t.true(judged.every(({ published: share }) => share > 0.4 && share < 1));
});

test("an error in a file names the field, the expected value and the nearest name", async (t) => {
  const { measure: _, ...unmeasured } = figure;
  for (const [content, sentence] of [
    [{ rows: [{ ...figure, model: "pbz" }] }, /"rows\[0\].model" is "pbz": did you mean pbs\?/],
    [{ rows: [{ ...figure, measure: "freshRead" }] }, /"freshRead": did you mean freshReads\?/],
    [{ rows: [{ ...figure, with: { read: 1 } }] }, /no setting "read": did you mean reads\?/],
    [
      { rows: [{ ...figure, with: { reads: 4 } }] },
      /cannot exceed the replica count of 3, got R=4 and W=1/,
    ],
    [
      { rows: [{ ...figure, with: { writeDelay: "fast" } }] },
      /invalid value "fast" for "writeDelay": expected/,
    ],
    [{ rows: [unmeasured] }, /"rows\[0\].measure" should be a string, found nothing/],
    [{ rows: [{ ...figure, samples: 1e12 }] }, /an integer from 1 to 10000000/],
    [
      { rows: [{ ...figure, published: 55 }] },
      /"published" is 55, but freshReads is a fraction: expe/,
    ],
    [{ rows: [{ ...figure, sample: 9 }] }, /unknown field "sample": did you mean samples\?/],
    [{ rows: [figure], sed: 9 }, /mine.json: unknown field "sed": did you mean seed\?/],
    [
      { rows: [{ ...figure, published: { model: "pbs", measure: "readLatency" } }] },
      /cannot compare freshReads with readLatency: expected metrics with the same unit/,
    ],
    [{ rows: [] }, /mine.json has no rows/],
    [[figure], /mine.json contains an array: expected an object with that array under "rows"/],
    ["", /mine.json is empty/],
    [{}, /"rows" should be an array, found nothing/],
    ["{", /mine.json is not valid JSON/],
  ] as const) {
    const { code, out, err } = await validated(t, content);
    t.is(code, 254);
    t.is(out, "");
    t.regex(err, sentence);
  }
  const missing = await createTestCli(t).type("validate", "none.json");
  t.is(missing.err, "quorate: cannot read none.json: no such file or directory\n");
});

test("a table's name in place of a file suggests --tables", async (t) => {
  const { code, err } = await createTestCli(t).type("validate", "dynamodb");
  t.is(code, 254);
  t.regex(err, /did you mean --tables dynamodb\?/);
});
