import test from "ava";
import { chooseKey, firstKeyState, scrambledZipf } from "../../../../sim/client/workload/keys.ts";
import { createStreams } from "../../../../sim/kernel/random/random.ts";
import { sumBy } from "../timeline.ts";
import { computeKeyShares } from "./key-shares.ts";

const draws = 50_000;

for (const [keys, exponent] of [
  [10, 0.99],
  [1_000, 0.99],
  [1_000_000, 0.99],
  [50, 1.5],
  [20, 0],
] as const) {
  test(`a plan has the shares that a run draws from scrambled-zipf:${exponent}:${keys}`, (t) => {
    const choice = scrambledZipf({ keys, exponent });
    const stream = createStreams(1)("key-shares.test");
    const state = firstKeyState(choice, 0, 1);
    const drawn = Array.from({ length: draws }, () =>
      chooseKey(choice, state, false, () => stream.u32()),
    );
    const { popular, classes } = computeKeyShares(choice);
    t.is(
      sumBy(classes, ({ count }) => count),
      keys,
    );
    t.true(Math.abs(sumBy(classes, ({ count, share }) => count * share) - 1) < 1e-9);
    for (const top of [1, 5]) {
      const planned = sumBy(popular.slice(0, top), ({ share }) => share);
      const measured = drawn.filter((key) => key < top).length / draws;
      t.true(Math.abs(measured / planned - 1) < 0.07, `${measured} against ${planned}`);
    }
  });
}
