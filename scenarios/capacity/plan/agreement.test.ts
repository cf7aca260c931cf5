import test from "ava";
import {
  compareModels,
  formatDifference,
  isBeyondNoise,
  runEvents,
} from "./compare-models.test-helper.ts";
import { drawCase } from "./drawn-case.test-helper.ts";
import { planCapacity } from "./plan.ts";

const listDisagreements = (seed: number) => {
  const { differences, caveats } = compareModels(drawCase(seed));
  const texts = differences
    .filter(isBeyondNoise)
    .map((each) => `seed ${seed}, ${formatDifference(each)}`);
  return { texts, hasCaveat: caveats.length > 0 };
};

for (const seed of [1, 2]) {
  test(`the plan agrees with the event simulation on drawn case ${seed} [slow]`, (t) => {
    t.deepEqual(listDisagreements(seed).texts, []);
  });
}

test("the plan agrees with the event simulation on 50 drawn cases, or has a caveat [slow]", (t) => {
  t.timeout(300_000);
  const cases = Array.from({ length: 50 }, (_, index) => listDisagreements(1_001 + index));
  t.deepEqual(
    cases.flatMap(({ texts, hasCaveat }) => (hasCaveat ? [] : texts)),
    [],
  );
  // Caveats must not excuse the model wholesale.
  t.true(cases.filter(({ texts }) => texts.length > 0).length <= 4);
  t.true(cases.filter(({ hasCaveat }) => hasCaveat).length <= 8);
});

test("eventually consistent reads split a partition in the plan and in the event simulation [slow]", (t) => {
  // A partition serves 120 reads per second, and a split takes about 25 s.
  const limits = {
    partitionReadLimit: "60",
    eventualReadsPerReplica: "40",
    consumptionWindow: "5",
  };
  const times = {
    splitTriggerDelay: "10s",
    splitCheckInterval: "1s",
    minSplitDuration: "10s",
    maxSplitDuration: "10s",
  };
  const options = {
    load: {
      rate: "180/s:60s",
      writes: "0",
      reads: "eventual",
      keys: "1000",
      rcu: "1000",
      wcu: "1",
    },
    settings: { ...limits, ...times, "client.retries": "off" },
  };
  const { throttledShare: events } = runEvents(options);
  const { throttledShare: plan } = planCapacity(options);
  // Without a split, a third of the reads would be throttled.
  t.true(events < 0.15 && Math.abs(events - plan) < 0.02, `${events} and ${plan}`);
});

for (const seed of [5_008, 5_143, 9_193]) {
  test(`the plan agrees on drawn case ${seed} without a caveat [slow]`, (t) => {
    t.deepEqual(listDisagreements(seed), { texts: [], hasCaveat: false });
  });
}
