import test from "ava";
import * as fc from "fast-check";
import { InvariantViolation } from "../assert.ts";
import { at, ms, seconds } from "../time.ts";
import { LocalClock } from "./local-clock.ts";

test("a clock without faults shows simulation time", (t) => {
  t.is(Number(new LocalClock().read(at(ms(5)))), 5_000);
});

test("a clock with 200 ppm drift gains 200 µs per second and keeps the offset when the drift ends", (t) => {
  const clock = new LocalClock();
  clock.drift(200, at(seconds(1)));
  t.is(Number(clock.read(at(seconds(2)))), 2_000_200);
  clock.drift(0, at(seconds(2)));
  t.is(Number(clock.read(at(seconds(3)))), 3_000_200);
});

test("a jump changes the wall-clock reading but not the monotonic count", (t) => {
  const clock = new LocalClock();
  clock.jump(ms(-30));
  t.is(Number(clock.read(at(ms(100)))), 70_000);
  t.is(clock.count(at(ms(100))), 100_000);
});

test("a clock cannot stop or run backward", (t) => {
  t.throws(() => new LocalClock().drift(-1_000_000, at(ms(0))), {
    instanceOf: InvariantViolation,
    message: /drift must be greater than -1,000,000 µs per second, got -1000000/,
  });
});

const drifts = fc.array(
  fc.record({ rate: fc.integer({ min: -900_000, max: 900_000 }), lasts: fc.nat(2_000_000) }),
  { minLength: 1, maxLength: 6 },
);

test("for any drift, whenCounted returns the first µs at which the count is reached", async (t) => {
  const isFirst = fc.property(drifts, fc.nat(3_000_000), (changes, ahead) => {
    const clock = new LocalClock();
    let now = 0;
    for (const { rate, lasts } of changes) {
      clock.drift(rate, at(ms(now / 1_000)));
      now += lasts;
    }
    const start = at(ms(now / 1_000));
    const target = clock.count(start) + ahead + 1;
    const when = clock.whenCounted(target, start);
    const before = (when - 1) as typeof when;
    return clock.count(when) >= target && (before < start || clock.count(before) < target);
  });
  await t.notThrowsAsync(fc.assert(isFirst, { seed: 1, numRuns: 500 }));
});

test("the count stays monotonic when the drift changes", async (t) => {
  const neverBack = fc.property(drifts, (changes) => {
    const clock = new LocalClock();
    let [now, last] = [0, 0];
    for (const { rate, lasts } of changes) {
      clock.drift(rate, at(ms(now / 1_000)));
      now += lasts;
      const count = clock.count(at(ms(now / 1_000)));
      if (count < last) return false;
      last = count;
    }
    return true;
  });
  await t.notThrowsAsync(fc.assert(neverBack, { seed: 1, numRuns: 300 }));
});
