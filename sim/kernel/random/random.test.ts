import test from "ava";
import { createStreams } from "./random.ts";

// A stored run can be replayed only while these values stay the same.
test("a seed and a purpose determine a stream's values", (t) => {
  const drawThree = (seed: number, purpose: string): number[] => {
    const stream = createStreams(seed)(purpose);
    return [stream.u32(), stream.u32(), stream.u32()];
  };
  t.deepEqual(drawThree(7, "net/a>b"), [506679317, 2866384793, 865000835]);
  t.deepEqual(drawThree(8, "net/a>b"), [1960951326, 3076546487, 3365106118]);
  t.deepEqual(drawThree(7, "timer/replica-1"), [2587812544, 2718044439, 3839249812]);
});

test("below(count) returns an integer in [0, count)", (t) => {
  const stream = createStreams(1)("below");
  const seen = new Set<number>();
  for (let draw = 0; draw < 1_000; draw += 1) seen.add(stream.below(5));
  t.deepEqual(
    [...seen].sort((left, right) => left - right),
    [0, 1, 2, 3, 4],
  );
  t.is(stream.below(1), 0);
});

test("below(count) covers the full range for a count above 2^32", (t) => {
  const stream = createStreams(1)("wide");
  const count = 2 ** 45;
  const draws = Array.from({ length: 1_000 }, () => stream.below(count));
  t.true(draws.every((draw) => Number.isInteger(draw) && draw >= 0 && draw < count));
  const upper = draws.filter((draw) => draw >= count / 2).length;
  t.true(upper > 400 && upper < 600, `${upper} of 1,000 in the upper half`);
});
