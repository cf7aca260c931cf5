import { readdirSync } from "node:fs";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("if all seeds pass, the output gives an upper bound on the failure rate", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type(
    "run",
    "all-well",
    "--seeds",
    "1..6",
    "--verbose",
    "--no-report",
  );
  t.is(code, 0);
  t.true(out.includes("\nseeds     1 to 6\n"));
  t.regex(out, /\ndynamodb +reached write-acknowledged +holds +6 +0 +0 +holds\n/);
  t.true(out.includes("\nwith 95 % confidence, fewer than 50 % of all seeds fail a check\n"));
  t.true(out.endsWith("verdict: holds — no check failed on any of 6 seeds.\n"));
  t.deepEqual(readdirSync(directory), []);
});

test("every seed is checked, and the first failure is shown with its command [slow]", async (t) => {
  const { code, out } = await createTestCli(t).type("run", "goes-wrong", "--seeds", "5..8");
  t.is(code, 1);
  t.true(out.includes("\nverdict: broken — a check failed on 4 of 4 seeds.\n"));
  t.true(out.endsWith("replay: npx quorate run goes-wrong --seed 5\n"));
});

test("an unknown check makes the verdict unknown", async (t) => {
  const { code, out } = await createTestCli(t).type(
    "run",
    "cannot-tell",
    "--seeds",
    "1..2",
    "--quiet",
  );
  t.is(code, 2);
  t.is(
    out,
    "replay: npx quorate run cannot-tell --seed 1\n" +
      "outcome: ? Result unknown on 2 of 2 seeds\n" +
      "verdict: unknown — a check had an unknown result on 2 of 2 seeds.\n",
  );
});

interface Summary {
  readonly verdict: string;
  readonly sentence: string;
  readonly fingerprint: string;
  readonly seeds: { readonly first: number; readonly last: number; readonly count: number };
  readonly failures: { readonly broken: number; readonly unknown: number };
  readonly failureShare: { readonly low: number; readonly high: number };
  readonly failing: readonly { readonly seed: number; readonly replay: string }[];
  readonly rows: readonly {
    readonly property: string;
    readonly holds: number;
    readonly broken: number;
  }[];
}

const json = async (
  type: (...words: readonly string[]) => Promise<{ readonly out: string }>,
  ...words: readonly string[]
): Promise<Summary> => JSON.parse((await type("run", ...words, "--json")).out) as Summary;

test("--json prints one summary of all seeds [slow]", async (t) => {
  const { type } = createTestCli(t);
  const summary = await json(type, "goes-wrong", "--seeds", "5..8");
  t.like(summary, {
    verdict: "broken",
    seeds: { first: 5, last: 8, count: 4 },
    failures: { broken: 4, unknown: 0 },
  });
  t.is(summary.failing[0]!.replay, "npx quorate run goes-wrong --seed 5");
  // Wilson's interval for 4 of 4.
  t.is(summary.failureShare.low.toFixed(4), "0.5101");
  t.is(summary.failureShare.high, 1);
  t.deepEqual(summary, await json(type, "goes-wrong", "--seeds", "5..8"));
  t.not(summary.fingerprint, (await json(type, "goes-wrong", "--seeds", "5..9")).fingerprint);
});

test("a control run must fail on at least one seed, not on every seed [slow]", async (t) => {
  const { type } = createTestCli(t);
  const some = await json(type, "two-cases", "--seeds", "1..8");
  const odd = some.rows.find(({ property }) => property === "odd-seed")!;
  t.true(odd.holds > 0 && odd.broken > 0);
  t.is(some.verdict, "holds");
  t.deepEqual(some.failures, { broken: 0, unknown: 0 });
});

test("a control run that never fails gives the verdict unknown", async (t) => {
  const { type } = createTestCli(t);
  for (let seed = 1; seed <= 20; seed += 1) {
    const one = await json(type, "two-cases", "--seeds", `${seed}..${seed}`);
    if (one.verdict === "holds") continue;
    t.is(one.verdict, "unknown");
    t.is(one.sentence, "odd-seed was expected to fail, but did not fail on the only seed.");
    return;
  }
  t.fail("on each of 20 seeds the first request was made at an even µs");
});
