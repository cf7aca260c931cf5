import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { type LocalTime, seconds, us } from "../../../kernel/time.ts";
import {
  consume,
  getTimeAboveThreshold,
  isWindowEmpty,
  meanOver,
  throughputWindow,
} from "./throughput-window.ts";

const second = 1_000_000;
const local = (us: number) => us as LocalTime;
const atSecond = (count: number) => local(count * second);

test("the mean includes completed seconds but not the current one", (t) => {
  const window = throughputWindow({ length: 4, threshold: 100 }, atSecond(0));
  consume(window, 40, local(0.5 * second));
  t.is(meanOver(window, local(0.9 * second)), 0);
  t.is(meanOver(window, atSecond(1)), 10);
  t.is(meanOver(window, atSecond(1), 1), 40);
  t.is(meanOver(window, atSecond(2), 1), 0);
  t.is(meanOver(window, atSecond(4)), 10);
  t.is(meanOver(window, atSecond(5)), 0);
});

test("time above the threshold runs from the second that crosses it to the second that falls below it", (t) => {
  const window = throughputWindow({ length: 2, threshold: 80 }, atSecond(0));
  for (const at of [0, 1, 2, 3]) consume(window, 100, atSecond(at));
  t.is(getTimeAboveThreshold(window, atSecond(4)), seconds(2));
  t.is(getTimeAboveThreshold(window, local(4.5 * second)), seconds(2.5));
  t.is(getTimeAboveThreshold(window, atSecond(5)), us(0));
  consume(window, 200, atSecond(5));
  t.is(getTimeAboveThreshold(window, atSecond(6)), us(0));
  t.is(getTimeAboveThreshold(window, local(6.25 * second)), seconds(0.25));
});

test("a mean equal to the threshold is not above it", (t) => {
  const window = throughputWindow({ length: 1, threshold: 80 }, atSecond(0));
  consume(window, 80, atSecond(0));
  t.is(getTimeAboveThreshold(window, atSecond(1.5)), us(0));
});

test("an idle hour empties the window, and its memory stays bounded", (t) => {
  const window = throughputWindow({ length: 60, threshold: 1 }, atSecond(0));
  for (let at = 0; at < 1_000; at += 1) consume(window, 3.5, atSecond(at));
  t.is(meanOver(window, atSecond(1_000)), 3.5);
  t.is(getTimeAboveThreshold(window, atSecond(1_000)), seconds(1_000 - 18));
  t.true(window.busy.length <= 62);
  consume(window, 1, atSecond(4_600));
  t.is(meanOver(window, atSecond(4_600)), 0);
  t.is(getTimeAboveThreshold(window, atSecond(4_601)), us(0));
  t.true(window.busy.length <= 2);
});

test("a window is empty once all consumption has expired", (t) => {
  const window = throughputWindow({ length: 4, threshold: 1 }, atSecond(0));
  t.true(isWindowEmpty(window, atSecond(0)));
  consume(window, 1, atSecond(1));
  t.false(isWindowEmpty(window, atSecond(1)));
  t.false(isWindowEmpty(window, atSecond(5)));
  t.true(isWindowEmpty(window, atSecond(7)));
});

test("setting the clock back neither loses nor double-counts units", (t) => {
  const window = throughputWindow({ length: 10, threshold: 5 }, atSecond(100));
  for (let at = 100; at < 110; at += 1) consume(window, 10, atSecond(at));
  t.is(meanOver(window, atSecond(50)), 9);
  consume(window, 10, atSecond(50));
  t.is(meanOver(window, atSecond(51)), 11);
  t.is(getTimeAboveThreshold(window, atSecond(51)), seconds(4));
});

test("a window has a length in whole seconds, and a mean cannot be longer than that", (t) => {
  t.throws(() => throughputWindow({ length: 0.5, threshold: 1 }, atSecond(0)), {
    message: /expected a window length of at least 1 whole second, got 0.5/,
  });
  const window = throughputWindow({ length: 3, threshold: 1 }, atSecond(0));
  t.throws(() => meanOver(window, atSecond(0), 4), {
    message: /cannot average over 4 seconds: the window holds only 3/,
  });
});

testProp(
  "means and times agree with a plain list of everything consumed",
  [
    fc.integer({ min: 1, max: 6 }),
    fc.integer({ min: -9, max: 9 }),
    fc.array(fc.tuple(fc.nat(4 * second), fc.nat(200)), { minLength: 1, maxLength: 60 }),
  ],
  (t, length, start, steps) => {
    const threshold = 60;
    const window = throughputWindow({ length, threshold }, atSecond(start));
    const perSecond = new Map<number, number>();
    const meanUntil = (last: number): number => {
      let sum = 0;
      for (let s = last; s > last - length; s -= 1) sum += perSecond.get(s) ?? 0;
      return sum / length;
    };
    let now = start * second;
    for (const [wait, halves] of steps) {
      now += wait;
      const last = Math.floor(now / second) - 1;
      let since = last + 1;
      while (meanUntil(since - 1) > threshold) since -= 1;
      t.is(meanOver(window, local(now)), meanUntil(last));
      t.is(
        getTimeAboveThreshold(window, local(now)),
        us(since > last ? 0 : now - (since + 1) * second),
      );
      consume(window, halves / 2, local(now));
      perSecond.set(last + 1, (perSecond.get(last + 1) ?? 0) + halves / 2);
    }
  },
);
