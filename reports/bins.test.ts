import test from "ava";
import fc from "fast-check";
import { chooseBinWidth, groupIntoBins } from "./bins.ts";
import { createShortHistory } from "./sample/short-history.ts";

test("the bin width is the smallest round width that stays within the bin limit", (t) => {
  t.is(chooseBinWidth({ from: 0, until: 70_000_000 }, 140), 500_000);
  t.is(chooseBinWidth({ from: 0, until: 70_000_001 }, 140), 1_000_000);
  t.is(chooseBinWidth({ from: 9_200_000, until: 13_700_000 }, 140), 50_000);
  t.is(chooseBinWidth({ from: 0, until: 6_000_000_000 }, 100), 100_000_000);
  t.is(chooseBinWidth({ from: 5, until: 5 }, 10), 1_000);
});

test("bins start at multiples of their width and cover the span", (t) => {
  const bins = groupIntoBins([], { from: 9_230_000, until: 9_410_000 }, 100_000);
  t.deepEqual(
    bins.map(({ from, until }) => [from, until]),
    [
      [9_200_000, 9_300_000],
      [9_300_000, 9_400_000],
      [9_400_000, 9_500_000],
    ],
  );
});

test("an attempt is counted in the bin in which it started, regardless of when it ended", (t) => {
  const operations = createShortHistory([
    { invoked: 99_999, completed: 350_000 },
    { invoked: 100_000, outcome: "fail" },
    { invoked: 150_000, outcome: "info", completed: undefined },
  ]);
  const [first, second] = groupIntoBins(operations, { from: 0, until: 200_000 }, 100_000);
  t.like(first, { attempted: 1, ok: 1, unknown: 0, failed: 0 });
  t.is(first?.latency?.p50, 250_001);
  t.like(second, { attempted: 2, ok: 0, unknown: 1, failed: 1, latency: undefined });
});

test("every attempt in the span is in exactly one bin", (t) => {
  fc.assert(
    fc.property(fc.array(fc.nat(999_999), { maxLength: 80 }), (instants) => {
      const operations = createShortHistory(instants.map((invoked) => ({ invoked })));
      const bins = groupIntoBins(operations, { from: 0, until: 1_000_000 }, 70_000);
      return bins.reduce((sum, { attempted }) => sum + attempted, 0) === instants.length;
    }),
  );
  t.pass();
});
