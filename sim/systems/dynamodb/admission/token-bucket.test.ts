import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import {
  available,
  changeRate,
  charge,
  emptyBucket,
  fullBucket,
  hasTokens,
  refill,
  refundTokens,
  type TokenBucket,
  take,
} from "./token-bucket.ts";

const local = (us: number) => us as LocalTime;
const second = 1_000_000;

test("a bucket starts full and refills at its rate up to its capacity", (t) => {
  const bucket = fullBucket(100, 50, local(0));
  t.true(take(bucket, 50, local(0)));
  t.is(available(bucket, local(0)), 0);
  t.is(available(bucket, local(second / 4)), 25);
  t.is(available(bucket, local(second)), 50);
});

test("take is all or nothing", (t) => {
  const bucket = emptyBucket(10, 10, local(0));
  t.false(take(bucket, 5.5, local(second / 2)));
  t.is(available(bucket, local(second / 2)), 5);
  t.true(take(bucket, 5, local(second / 2)));
  t.is(available(bucket, local(second / 2)), 0);
});

test("a request larger than the bucket passes when the bucket is full, and leaves a debt", (t) => {
  const bucket = fullBucket(5, 5, local(0));
  t.true(take(bucket, 100, local(0)));
  t.is(available(bucket, local(0)), -95);
  t.false(take(bucket, 0.5, local(19 * second)));
  t.true(take(bucket, 5, local(20 * second)));
  t.false(take(bucket, 100, local(20 * second + 1)));
});

test("a bucket with zero capacity admits nothing", (t) => {
  t.false(take(fullBucket(0, 0, local(0)), 1, local(second)));
  t.false(hasTokens(fullBucket(10, 0, local(0)), 0.5, local(second)));
});

test("a charge can create a debt, which the refill repays first", (t) => {
  const bucket = fullBucket(10, 10, local(0));
  charge(bucket, 25, local(0));
  t.is(available(bucket, local(0)), -15);
  t.false(take(bucket, 1, local(1.5 * second)));
  t.is(available(bucket, local(1.5 * second)), 0);
  t.true(take(bucket, 1, local(1.6 * second)));
});

test("a refund fills the bucket up to its capacity and returns the excess", (t) => {
  const bucket = fullBucket(0, 10, local(0));
  charge(bucket, 4, local(0));
  t.is(refundTokens(bucket, 1, local(0)), 0);
  t.is(refundTokens(bucket, 5, local(0)), 2);
  t.is(available(bucket, local(0)), 10);
});

test("a rate change keeps the tokens accrued at the old rate and caps them at the new capacity", (t) => {
  const bucket = emptyBucket(100, 1_000, local(0));
  changeRate(bucket, 10, 1_000, local(2 * second));
  t.is(available(bucket, local(3 * second)), 210);
  changeRate(bucket, 10, 50, local(3 * second));
  t.is(available(bucket, local(3 * second)), 50);
});

test("refill returns the overflow", (t) => {
  const bucket = emptyBucket(100, 150, local(0));
  t.is(refill(bucket, local(second)), 0);
  t.is(refill(bucket, local(2 * second)), 50);
  t.is(refill(bucket, local(3 * second)), 100);
});

test("setting the clock back adds no tokens, and refilling continues from the new time", (t) => {
  const bucket = emptyBucket(10, 100, local(60 * second));
  t.is(available(bucket, local(61 * second)), 10);
  t.is(available(bucket, local(10 * second)), 0);
  t.true(take(bucket, 10, local(61 * second)));
  t.false(take(bucket, 1, local(30 * second)));
  charge(bucket, 0, local(30 * second));
  t.is(available(bucket, local(31 * second)), 10);
});

test("a negative number of units throws", (t) => {
  const bucket = fullBucket(1, 1, local(0));
  t.throws(() => charge(bucket, -1, local(0)), {
    message: /non-negative number of capacity units, got -1/,
  });
  t.throws(() => fullBucket(1, Infinity, local(0)), {
    message: /a finite, non-negative number of capacity units, got Infinity/,
  });
});

const rates = fc.integer({ min: 0, max: 40_000_000_000 }).map((micro) => micro / second);
const waits = fc.array(fc.integer({ min: 0, max: 900 * second }), { minLength: 1, maxLength: 60 });

testProp(
  "what is in the bucket, and what ran over, does not depend on how often it was looked at",
  [rates, waits, fc.nat(1_000_000)],
  (t, rate, steps, debt) => {
    const often = fullBucket(rate, 1_000, local(0));
    const once = fullBucket(rate, 1_000, local(0));
    charge(often, debt, local(0));
    charge(once, debt, local(0));
    let now = 0;
    let over = 0n;
    for (const step of steps) {
      now += step;
      over += micro(refill(often, local(now)));
      t.is(available(once, local(now)), available(often, local(now)));
    }
    t.is(over, micro(refill(once, local(now))));
    t.deepEqual(often, once);
  },
);

testProp(
  "a bucket agrees with exact arithmetic in big integers",
  [rates, waits],
  (t, rate, all) => {
    const bucket = emptyBucket(rate, 500, local(0));
    let exact = 0n;
    let now = 0;
    for (const wait of all) {
      now += wait;
      const full = 500n * 10n ** 12n;
      exact += micro(rate) * BigInt(wait);
      // The bucket keeps the fraction of a micro-unit even when full, so this model does too.
      if (exact > full) exact = full + (exact % 1_000_000n);
      t.is(micro(available(bucket, local(now))), min(exact, full) / 1_000_000n);
      if (take(bucket, 100, local(now))) exact -= 100n * 10n ** 12n;
    }
  },
);

testProp(
  "however often the clock is set back, a bucket gives no more than its capacity and its rate",
  [
    fc.array(fc.tuple(fc.nat(2 * second), fc.oneof(fc.constant(0), fc.nat(50 * second))), {
      minLength: 1,
      maxLength: 100,
    }),
  ],
  (t, steps) => {
    const bucket: TokenBucket = fullBucket(100, 100, local(0));
    let [elapsed, setBack, given] = [0, 0, 0];
    for (const [wait, back] of steps) {
      elapsed += wait;
      setBack += back;
      while (take(bucket, 1, local(elapsed - setBack))) given += 1;
      t.true(given <= 100 + (100 * elapsed) / second);
    }
  },
);

const micro = (units: number): bigint => BigInt(Math.round(units * second));
const min = (left: bigint, right: bigint): bigint => (left < right ? left : right);
