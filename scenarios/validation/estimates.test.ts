import test from "ava";
import { estimateMean, estimateProportion, estimateQuantile } from "./estimates.ts";

test("about 99 of 100 intervals from 50 draws each contain the true value", (t) => {
  // Produces a proportion of one tenth by counting every tenth value of an equidistributed
  // sequence.
  const draws = Array.from({ length: 5_000 }, (_, index) => (index * 7_919) % 10_007);
  const near = Array.from({ length: 100 }, (_, index) => {
    const own = draws.slice(index * 50, (index + 1) * 50);
    const { from, until } = estimateProportion(own.filter((draw) => draw < 1_000.7).length, 50)!;
    return from <= 0.1 && until >= 0.1;
  });
  t.true(near.filter(Boolean).length >= 97);
});

test("a proportion of 0 or 1 still has an interval of nonzero width", (t) => {
  const never = estimateProportion(0, 1_000)!;
  t.true(never.from === 0 && never.until > 0.005 && never.until < 0.01);
  const always = estimateProportion(1_000, 1_000)!;
  t.true(always.until === 1 && always.from > 0.99 && always.from < 0.995);
});

test("a quantile with too few values beyond it is not estimated", (t) => {
  const values = Float64Array.from({ length: 1_000 }, (_, index) => index + 1);
  t.is(estimateQuantile(values, 0.999), undefined);
  const { value, from, until } = estimateQuantile(values, 0.9)!;
  t.is(value, 900);
  t.true(from < 880 && from > 870 && until > 920 && until < 930);
});

test("an empty sample gives no estimate", (t) => {
  t.is(estimateProportion(0, 0), undefined);
  t.is(estimateQuantile(new Float64Array(), 0.5), undefined);
  t.is(estimateMean(Float64Array.of(3)), undefined);
});
