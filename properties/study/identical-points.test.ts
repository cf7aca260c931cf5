import test from "ava";
import type { CaseSample } from "../results/study-result.ts";
import { StudyCollector } from "./collector.ts";

function listWarnings(describe: (value: string, seed: number) => Partial<CaseSample>) {
  const collector = new StudyCollector({ lease: ["1s", "2s"] });
  for (const [value, seeds] of Object.entries({ "1s": [1, 2, 3], "2s": [3, 1, 2] })) {
    for (const seed of seeds) {
      const sample = { case: "b", verdict: "holds", tone: "good", metrics: {} } as const;
      const cases = [{ ...sample, ...describe(value, seed) }];
      collector.add({ scenario: "s", seed, values: { lease: value }, cases });
    }
  }
  return collector.finish().warnings;
}

test("varied values are identical only if every seed has the same fingerprint and metrics", (t) => {
  t.deepEqual(
    listWarnings((_, seed) => ({ fingerprint: `${seed}` })),
    ["changing lease had no effect: the runs with 1s and 2s were identical on all 3 seeds"],
  );
  t.is(
    listWarnings((value, seed) => ({ fingerprint: seed === 2 ? value : "a" })),
    undefined,
  );
  const price = (value: string) => ({ cost: { value: Number.parseInt(value, 10), unit: "$" } });
  t.is(
    listWarnings((value) => ({ fingerprint: "a", metrics: price(value) })),
    undefined,
  );
  t.is(
    listWarnings(() => ({})),
    undefined,
  );
});

test("a case repeats another only if it does so in every run", (t) => {
  const identicalTo = { label: "a", keys: ["timeout"] };
  t.deepEqual(
    listWarnings(() => ({ identicalTo })),
    ['b: changing timeout had no effect: this case ran exactly like "a" on all 3 seeds'],
  );
  t.is(
    listWarnings((_, seed) => (seed === 2 ? {} : { identicalTo })),
    undefined,
  );
  t.is(
    listWarnings((value) => (value === "2s" ? {} : { identicalTo })),
    undefined,
  );
});
