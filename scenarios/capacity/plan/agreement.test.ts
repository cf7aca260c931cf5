import test from "ava";
import { compareModels, formatDifference, isBeyondNoise } from "./compare-models.test-helper.ts";
import { drawCase } from "./drawn-case.test-helper.ts";

const listDisagreements = (seed: number) => {
  const { differences, caveats } = compareModels(drawCase(seed));
  const texts = differences
    .filter(isBeyondNoise)
    .map((each) => `seed ${seed}, ${formatDifference(each)}`);
  return { texts, hasCaveat: caveats.length > 0 };
};

for (const seed of [1, 2]) {
  test(`the plan agrees with the event simulation on drawn case ${seed}`, (t) => {
    t.deepEqual(listDisagreements(seed).texts, []);
  });
}

test("[long] the plan agrees with the event simulation on 50 drawn cases, or has a caveat", (t) => {
  t.timeout(300_000);
  const cases = Array.from({ length: 50 }, (_, index) => listDisagreements(1_001 + index));
  t.deepEqual(
    cases.flatMap(({ texts, hasCaveat }) => (hasCaveat ? [] : texts)),
    [],
  );
  // Caveats must not excuse the model wholesale.
  t.true(cases.filter(({ texts }) => texts.length > 0).length <= 8);
  t.true(cases.filter(({ hasCaveat }) => hasCaveat).length <= 20);
});
