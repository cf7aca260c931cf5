import test from "ava";
import seedrandom from "seedrandom";
import { createStreams } from "./random.ts";

test("a stream produces the same values as seedrandom's generator", (t) => {
  for (const purpose of ["", "net/a>b", "timer/replica-1", "pick/router-a-1"]) {
    const stream = createStreams(7)(purpose);
    const generator = seedrandom.tychei(`7/${purpose}`);
    for (let draw = 0; draw < 20_000; draw += 1) {
      const expected = generator.int32() >>> 0;
      if (stream.u32() !== expected) t.fail(`draw ${draw} of "${purpose}" is not ${expected}`);
    }
  }
  t.pass();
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
