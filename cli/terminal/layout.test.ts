import test from "ava";
import { renderLayout, type TextLayout } from "./layout.ts";
import { createPaint } from "./terminal.ts";

const render = (layout: TextLayout) =>
  renderLayout(layout, createPaint({ isTerminal: false }, { environment: {} }), 40);

test("the answer follows the question, and the labeled lines keep one order", (t) => {
  const heading = { title: "crash, seed 1", question: "How long?" };
  const body: TextLayout = {
    answer: "For 2 s.",
    tables: [[["outage", "2 s"]], [], ""],
    lines: [
      ["note", "assumed"],
      ["cause", "a crash"],
      ["note", "assumed"],
      ["setup", "DynamoDB"],
    ],
    hints: ["3 checks passed."],
    closing: "replay: npx quorate run a-long-name-that-does-not-wrap\n",
  };
  const expected = `crash, seed 1
How long?
For 2 s.

  outage  2 s

  setup  DynamoDB
  cause  a crash
  note   assumed

3 checks passed.
replay: npx quorate run a-long-name-that-does-not-wrap
`;
  t.is(render({ ...heading, ...body }), expected);
  t.is(render(heading) + render(body), expected);
});

test("a number stays on the line of its unit", (t) => {
  const start = "x".repeat(35);
  for (const value of ["100 %", "1.92 s", "200 ms", "10 WCU"])
    t.is(render({ answer: `${start} ${value} more` }), `${start}\n${value} more\n`);
});
