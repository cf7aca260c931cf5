import test from "ava";
import { search } from "./search.ts";
import type { StateSpace } from "./state-space.ts";

const sizes = [3, 5] as const;

/**
 * The water jug puzzle: jugs of 3 and 5 liters are filled, emptied and poured until one holds
 * `wanted`.
 */
const jugs = (wanted: number): StateSpace => ({
  width: 2,
  initial: Int32Array.of(0, 0),
  expand(row, next, visit) {
    const [small, large] = [row[0]!, row[1]!];
    const toLarge = Math.min(small, sizes[1] - large);
    const toSmall = Math.min(large, sizes[0] - small);
    const steps = [
      [sizes[0], large],
      [small, sizes[1]],
      [0, large],
      [small, 0],
      [small - toLarge, large + toLarge],
      [small + toSmall, large - toSmall],
    ];
    for (const [choice, step] of steps.entries()) {
      next.set(step);
      visit(choice, step.includes(wanted) ? `a jug holds ${wanted}` : undefined);
    }
  },
});

const noLimit = { depth: 1_000, states: 1_000 };

test("the search exhausts the space and counts each state once", (t) => {
  // Of the 4 x 6 pairs, the 16 with a full or empty jug are reachable.
  const { states, transitions, depth, stoppedBy, counterExample } = search(jugs(6), noLimit);
  t.is(states, 16);
  t.is(transitions, 16 * 6);
  t.is(depth, 7);
  t.is(stoppedBy, undefined);
  t.is(counterExample, undefined);
});

test("the counterexample is a shortest path", (t) => {
  // The well-known six steps: fill 5, pour into 3, empty 3, pour, fill 5, pour.
  t.deepEqual(search(jugs(4), noLimit).counterExample, {
    wrong: "a jug holds 4",
    choices: [1, 5, 2, 5, 1, 5],
  });
});

test("a search reports which limit stopped it", (t) => {
  t.like(search(jugs(4), { depth: 5, states: 1_000 }), {
    stoppedBy: "depth",
    depth: 5,
    counterExample: undefined,
  });
  t.is(search(jugs(6), { depth: 1_000, states: 10 }).stoppedBy, "states");
  t.is(search(jugs(6), { depth: 7, states: 1_000 }).stoppedBy, "depth");
});

test("progress is reported for every level", (t) => {
  const depths: number[] = [];
  search(jugs(6), noLimit, ({ depth }) => depths.push(depth));
  t.deepEqual(depths, [0, 1, 2, 3, 4, 5, 6, 7]);
});
