import test from "ava";
import { memoryIo } from "../memory-io.test-helper.ts";
import { createPaint, indented, renderFields, table } from "./terminal.ts";

const painted = (given: Parameters<typeof memoryIo>[0], wanted?: boolean): boolean => {
  const io = memoryIo(given);
  return createPaint(io.out, io, wanted).bold("x") !== "x";
};

test("colors are used only on a terminal and can be disabled", (t) => {
  t.true(painted({ directory: "/", terminal: true }));
  t.true(painted({ directory: "/", terminal: true, environment: { NO_COLOR: "" } }));
  t.false(painted({ directory: "/" }));
  t.false(painted({ directory: "/", terminal: true }, false));
  t.false(painted({ directory: "/", terminal: true, environment: { NO_COLOR: "1" } }));
  t.false(painted({ directory: "/", terminal: true, environment: { TERM: "dumb" } }));
});

test("the last column wraps to the width, and no line has trailing spaces", (t) => {
  const drawn = table(
    [
      [{ text: "name" }, { text: "reason" }],
      [{ text: "a" }, { text: "one two three four five six seven" }],
    ],
    28,
  );
  t.is(drawn, "name  reason\na     one two three four\n      five six seven\n");
});

test("control characters in a cell are not written to the terminal", (t) => {
  t.is(renderFields([["key", "a\u001b[31m\nb"]], 80), "key  a[31m b\n");
});

test("color codes do not count toward the width", (t) => {
  const io = memoryIo({ directory: "/", terminal: true });
  const { bold } = createPaint(io.out, io);
  const drawn = table([[{ text: "ab", paint: bold }, { text: "c" }]], 80);
  t.is(drawn, "\u001b[1mab\u001b[22m  c\n");
});

test("indenting leaves empty lines empty", (t) => {
  t.is(indented("a\n\nb\n"), "  a\n\n  b\n");
});
