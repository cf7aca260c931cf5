import test from "ava";
import { computeConsumerLag } from "./consumer-lane.ts";

const second = 1_000_000;
const span = { from: 0, until: 4 * second };
const steps = [
  { at: 0.5 * second, read: 0, waitingSince: 0.5 * second },
  { at: 2.5 * second, read: 7, waitingSince: 2.25 * second },
  { at: 3 * second, read: 9, waitingSince: undefined },
];

test("an unread record ages until it is read", (t) => {
  const windows = computeConsumerLag({ steps }, span, second);
  t.deepEqual(
    windows.map(({ age }) => age / second),
    [0.5, 1.5, 2, 0],
  );
  t.deepEqual(
    windows.map(({ read }) => read),
    [0, 0, 7, 9],
  );
});

test("a close-up starts from the state before its interval", (t) => {
  const [first] = computeConsumerLag(
    { steps },
    { from: 2 * second, until: 2.2 * second },
    0.1 * second,
  );
  t.is(first?.age, 1.6 * second);
});
