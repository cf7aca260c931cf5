import test from "ava";
import { validateFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { drawPriorities } from "./draw-priorities.ts";

const zones = ["a", "b", "c"];
const machines = zones.flatMap((zone) =>
  ["storage", "router", "clients"].map((kind) => ({ name: `${kind}-${zone}`, zone })),
);
const drawn = (seed: number, depth: number) =>
  drawPriorities(
    { random: createStreams(seed)("priorities"), machines, zones, duration: seconds(20) },
    depth,
  );

test("draws the requested number of consecutive server orders, ending when faults heal", (t) => {
  for (let seed = 1; seed <= 50; seed += 1) {
    const orders = drawn(seed, 3);
    validateFaultTargets(orders, { machines: machines.map(({ name }) => name), zones });
    t.is(orders.length, 3);
    t.deepEqual(
      orders.map(({ from }) => from),
      [0, ...orders.slice(0, -1).map(({ until }) => until)] as (typeof orders)[number]["from"][],
    );
    t.is(orders.at(-1)!.until, seconds(15));
    t.is(new Set(orders[0]!.order).size, 6);
  }
});

test("at each change, the highest-priority server becomes the lowest", (t) => {
  const [before, after] = drawn(1, 2);
  t.deepEqual(after!.order, [...before!.order.slice(1), before!.order[0]!]);
});

test("different seeds draw different orders", (t) => {
  const first = Array.from({ length: 200 }, (_, seed) => drawn(seed, 1)[0]!.order[0]);
  t.is(new Set(first).size, 6);
  t.deepEqual(drawn(7, 4), drawn(7, 4));
});
