import test from "ava";
import { matchesGolden } from "../golden-picture.test-helper.ts";
import { computeMaxQueueLengths, drawBacklogOverTime } from "./backlog-over-time.ts";

const second = 1_000_000;
const span = { from: 0, until: 4 * second };
const queue = {
  name: "orders to orders/by-customer",
  full: 100,
  steps: [
    [0.2 * second, 10],
    [0.8 * second, 40],
    [0.9 * second, 20],
    [3.1 * second, 90],
  ] as const,
};

test("each bin shows the maximum queue length within it", (t) => {
  t.deepEqual(
    computeMaxQueueLengths(queue, span, second).map(({ entries }) => entries),
    [40, 20, 20, 90],
  );
});

test("a bin before the first entry is empty", (t) => {
  const later = { ...queue, steps: [[2.5 * second, 7]] as const };
  t.deepEqual(
    computeMaxQueueLengths(later, span, second).map(({ entries }) => entries),
    [0, 0, 7, 7],
  );
});

test("the throttling limit is drawn only when the backlog is near it", (t) => {
  const chart = { id: "backlog", span, faults: [], width: second };
  const picture = drawBacklogOverTime({ ...chart, queues: [queue] });
  matchesGolden(t, "backlog", picture);
  const { markup: near } = picture;
  t.true(near.includes(">full</text>"));
  const { markup: far } = drawBacklogOverTime({ ...chart, queues: [{ ...queue, full: 1_000 }] });
  t.false(far.includes(">full</text>"));
  t.false(/NaN|Infinity/.test(near + far));
});
