import test from "ava";
import type { Animation, AnimationStep } from "../../../../properties/results/animation.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import { thinCopies, thinStatuses } from "./frames.ts";

const createStep = (until: number) =>
  ({
    from: 0,
    until,
    requests: [1],
    messages: [{ from: "a", to: "client", sentAt: 20, arrivedAt: 21 }],
  }) as unknown as AnimationStep;

const listCopies = (count: number) =>
  Array.from({ length: count + 1 }, (_, at) => ({ at, role: "a", text: `${at}` }));

test("a quiet step draws every value", (t) => {
  t.deepEqual(thinCopies(listCopies(40), [createStep(40)], []), listCopies(40));
});

test("a busy step draws equally few values at any rate, including those of its request", (t) => {
  const write = { request: 1, argument: 7 } as Operation;
  for (const count of [300, 30_000])
    t.deepEqual(
      thinCopies(listCopies(count), [createStep(count)], [write]).map(({ at }) => at),
      [0, 1, 7, 8, 20, count / 3 + 1, (2 * count) / 3 + 1, count],
    );
});

test("repeated elections become a few statuses without gaps", (t) => {
  const statuses = listCopies(300).map(({ at, role }) => ({
    role,
    from: at,
    until: at + 1,
    look: at === 50 ? "serving" : "standby",
  })) as unknown as Animation["statuses"];
  t.is(
    thinStatuses(statuses, [createStep(300)])
      .map(({ from, until }) => `${from}-${until}`)
      .join(" "),
    "0-1 1-20 20-50 50-51 51-101 101-201 201-300 300-301",
  );
});
