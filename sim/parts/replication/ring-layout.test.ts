import test from "ava";
import { computeRingPosition, ringSize } from "./hash-ring.ts";
import { createRingLayout, listRangeOwners, type RingStrategy, rangeEnd } from "./ring-layout.ts";

const namesOf = (count: number) => Array.from({ length: count }, (_, index) => `node-${index}`);
const strategies = ["random-tokens", "random-tokens-equal-ranges", "equal-shares"] as const;

/**
 * Samples many keys and returns the mean load divided by the maximum load, counting each key's
 * first owner.
 */
function balance(strategy: RingStrategy): number {
  const layout = createRingLayout({ strategy, names: namesOf(30), tokens: 8 });
  const counts = new Map<number, number>();
  const keys = 30_000;
  for (let key = 0; key < keys; key += 1) {
    const [first] = listRangeOwners(layout, Math.floor((key * ringSize) / keys), 1);
    counts.set(first!, (counts.get(first!) ?? 0) + 1);
  }
  return keys / 30 / Math.max(...counts.values());
}

test("equal shares balance load better than random tokens", (t) => {
  t.true(balance("equal-shares") > 0.99);
  // The mean over many rings is 1 / 1.89; see the broken-stick problem.
  const random = balance("random-tokens");
  t.true(random > 0.35 && random < 0.8, `${random}`);
});

for (const strategy of strategies) {
  test(`${strategy}: all keys of a range have the same owners, on different machines`, (t) => {
    const layout = createRingLayout({ strategy, names: namesOf(5), tokens: 4 });
    for (let key = 0; key < 500; key += 1) {
      const position = computeRingPosition(`key-${key}`);
      const end = rangeEnd(layout, position);
      const owners = listRangeOwners(layout, position, 3);
      t.is(new Set(owners).size, 3);
      t.deepEqual(listRangeOwners(layout, end, 3), owners);
      t.is(rangeEnd(layout, end), end);
    }
  });
}

test("a ring with no owners is rejected", (t) => {
  t.throws(() => createRingLayout({ strategy: "random-tokens", names: [], tokens: 8 }), {
    instanceOf: RangeError,
    message: "a ring needs at least one owner and one token, got 0 owners with 8 tokens each",
  });
});

for (const strategy of strategies) {
  test(`${strategy}: a joining node takes its share, and no keys move between the other nodes`, (t) => {
    const asked = { strategy, names: namesOf(9), tokens: 20 };
    const [before, after] = [
      createRingLayout(asked),
      createRingLayout({ ...asked, joined: ["newcomer"] }),
    ];
    let taken = 0;
    const keys = 2_000;
    for (let key = 0; key < keys; key += 1) {
      const position = computeRingPosition(`key-${key}`);
      const [first] = listRangeOwners(after, position, 1);
      if (first === 9) taken += 1;
      else t.deepEqual([first], listRangeOwners(before, position, 1));
    }
    // Expect a tenth, with a margin for the variance of random tokens.
    t.true(taken > keys / 20 && taken < keys / 5, `${taken}`);
  });
}
