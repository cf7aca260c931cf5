import test from "ava";
import { InvariantViolation } from "./assert.ts";
import { EffectBuffer } from "./effect-buffer.ts";
import { address } from "./sketch.test-helper.ts";
import { type Duration, ms } from "./time.ts";

test("effects are listed as plain data, in the order in which they were written", (t) => {
  const buffer = new EffectBuffer();
  buffer.send(address("b"), { kind: "hello" });
  buffer.setTimer("t", ms(1), ms(2));
  buffer.checkpoint({ n: 1 }, 10);
  t.deepEqual(buffer.effects(), [
    { kind: "send", to: address("b"), message: { kind: "hello" }, bytes: 0 },
    { kind: "set-timer", timer: "t", min: ms(1), max: ms(2) },
    { kind: "checkpoint", record: { n: 1 }, bytes: 10 },
  ]);
});

test("a cleared buffer is empty and reuses its effect objects", (t) => {
  const buffer = new EffectBuffer();
  buffer.mark("one");
  const [first] = buffer.effects();
  buffer.clear();
  t.deepEqual(buffer.effects(), []);
  buffer.mark("two");
  t.is(buffer.effects()[0], first, "no garbage");
  t.deepEqual(buffer.effects(), [{ kind: "mark", name: "two" }]);
});

test("a timer's bounds must be integers with min <= max", (t) => {
  const buffer = new EffectBuffer();
  const refused: readonly (readonly [number, number])[] = [
    [1.5, 2],
    [1, 2.5],
    [3, 2],
    [-1, 2],
    [Number.NaN, 2],
    [0, Number.POSITIVE_INFINITY],
  ];
  for (const [min, max] of refused) {
    t.throws(() => buffer.setTimer("t", min as Duration, max as Duration), {
      instanceOf: InvariantViolation,
      message: /^invalid range .* for timer "t"/,
    });
  }
  t.is(buffer.count, 0);
});

test("picking from zero options is rejected", (t) => {
  for (const count of [0, -1, 1.5]) {
    t.throws(() => new EffectBuffer().pick(count), {
      message: `pick(${count}) is invalid: expected an integer of at least 1`,
    });
  }
});
