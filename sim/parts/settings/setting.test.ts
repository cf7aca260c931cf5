import test from "ava";
import { ms, seconds } from "../../kernel/time.ts";
import { count, defaults, duration, onOff, share, type Values } from "./setting.ts";

const table = {
  lease: duration({
    default: seconds(2),
    meaning: "How long a lease lasts.",
    source: "assumption",
  }),
  members: count({ default: 3, meaning: "Replicas of a group.", source: "ATC'22, 3" }),
  strong: share({ default: 0.25, meaning: "Strong reads.", source: "assumption" }),
  asking: onOff({ default: true, meaning: "Ask peers first.", source: "ATC'22, 6.2" }),
};

test("a settings table provides typed defaults", (t) => {
  const values: Values<typeof table> = defaults(table);
  t.deepEqual(values, { lease: seconds(2), members: 3, strong: 0.25, asking: true });
});

test("every setting type parses its own formatted output", (t) => {
  t.deepEqual(table.lease.parse(table.lease.format(ms(150))), { value: ms(150) });
  t.deepEqual(table.members.parse(table.members.format(64)), { value: 64 });
  t.deepEqual(table.strong.parse(table.strong.format(0.125)), { value: 0.125 });
  for (const on of [true, false]) {
    t.deepEqual(table.asking.parse(table.asking.format(on)), { value: on });
  }
});

test("true and false are accepted for on and off", (t) => {
  t.deepEqual(table.asking.parse("true"), { value: true });
  t.deepEqual(table.asking.parse("false"), { value: false });
});

test("an out-of-range value is rejected with the bound", (t) => {
  const about = { meaning: "How often.", source: "assumption" };
  const interval = duration({ default: seconds(1), min: ms(1), max: seconds(60), ...about });
  t.deepEqual(interval.parse("0s"), { expected: "at least 1ms" });
  t.deepEqual(interval.parse("2h"), { expected: "at most 1min" });
  t.deepEqual(interval.parse("1ms"), { value: ms(1) });
  t.deepEqual(table.lease.parse("2000000h"), { expected: "at most 100000h" });
  const parts = count({ default: 3, min: 1, max: 64, ...about });
  t.deepEqual(parts.parse("0"), { expected: "at least 1" });
  t.deepEqual(parts.parse("65"), { expected: "at most 64" });
  const repair = duration({ default: seconds(0), min: ms(100), orNever: true, ...about });
  t.deepEqual(repair.parse("0s"), { value: seconds(0) });
  t.deepEqual(repair.parse("3us"), { expected: "at least 100ms, or 0s" });
});

test("a value of the wrong type is rejected with the expected format", (t) => {
  const length = { expected: "a duration such as 2s, 150ms or 20us" };
  for (const text of ["2", "two seconds", "-2s"]) t.deepEqual(table.lease.parse(text), length);
  const whole = { expected: "a whole number such as 64" };
  for (const text of ["", "-1", "2.5", "1e-3"]) t.deepEqual(table.members.parse(text), whole);
  const part = { expected: "a fraction between 0 and 1, such as 0.25" };
  for (const text of ["", "1.01", "-0.1", "150%", "0.1.2"])
    t.deepEqual(table.strong.parse(text), part);
  for (const text of ["", "yes", "ON"])
    t.deepEqual(table.asking.parse(text), { expected: "on or off" });
});
