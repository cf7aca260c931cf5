import test from "ava";
import { drawFaultBands } from "./fault-bands.ts";

const span = { from: 1_000_000, until: 2_000_000 };
const place = { top: 20, bottom: 100, named: true };
const cut = (from: number, until: number) => ({ name: "cut", about: "a | b", from, until });

test("a fault is drawn as a band from start to end, with its label above it", (t) => {
  const { markup } = drawFaultBands([cut(1_250_000, 1_500_000)], span, place);
  t.regex(markup, /class="tint" x="370" y="20" width="238" height="80"/);
  t.regex(markup, /class="band-name" x="370" y="16">cut a \| b</);
});

test("overlapping faults are all labeled, each on its own line", (t) => {
  const faults = ["cut", "crash", "slow-disk"].map((name, place) => ({
    ...cut(1_250_000 + place, 1_500_000),
    name,
  }));
  const { markup } = drawFaultBands(faults, span, place);
  const names = [...markup.matchAll(/class="band-name" x="[\d.]+" y="(-?\d+)">([\w-]+) /g)];
  t.deepEqual(
    names.map(([, , name]) => name),
    ["cut", "crash", "slow-disk"],
  );
  t.is(new Set(names.map(([, line]) => line)).size, 3);
});

test("a fault that covers the whole span is labeled but not tinted", (t) => {
  const { markup } = drawFaultBands([cut(0, 3_000_000)], span, place);
  t.true(markup.includes("throughout: cut a | b"));
  t.false(markup.includes("tint"));
});

test("faults outside the span are not drawn", (t) => {
  t.is(
    drawFaultBands([cut(0, 1_000_000), cut(2_000_000, 3_000_000)], span, place).markup.trim(),
    "",
  );
});

test("when there are too many bands, only their count is shown", (t) => {
  const faults = Array.from({ length: 50 }, (_, index) => cut(1_000_000 + index, 1_500_000));
  const { markup } = drawFaultBands(faults, span, place);
  t.true(markup.includes("50 faults: see the timeline"));
  t.false(markup.includes("tint"));
});
