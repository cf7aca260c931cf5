import test from "ava";
import { drawMetricsByCase, type MetricByCase } from "./metrics-by-case.ts";

const createMetric = (name: string, unit: string, ...values: (number | undefined)[]) => ({
  name,
  heading: name,
  values: values.map((value) => (value === undefined ? undefined : { value, unit })),
});

function draw(figures: readonly MetricByCase[], emphasized: readonly number[] = []) {
  const cases = figures[0]!.values.map((_, row) => ({
    label: `<case ${row}>`,
    isEmphasized: emphasized.includes(row),
  }));
  const { markup } = drawMetricsByCase({ id: "bars", cases, metrics: figures });
  const bars = [...markup.matchAll(/class="amount[^"]*" style="--length:([\d.]+)"/g)];
  return { markup, lengths: bars.map(([, length]) => Number(length)) };
}

test("bars are proportional, and an absent value differs from zero", (t) => {
  const { markup, lengths } = draw([createMetric("puts", "1/s", 300, 1_500, undefined, 0)]);
  t.deepEqual(lengths, [0.2, 1]);
  t.is(markup.match(/not measured/g)?.length, 1);
  t.true(markup.includes("<b>0\u00a0/s</b>"));
  t.true(markup.includes("&lt;case 1&gt;"));
});

test("the durations of one case share a scale across units", (t) => {
  const { lengths } = draw([createMetric("read", "ms", 50), createMetric("write", "s", 1)]);
  t.deepEqual(lengths, [0.05, 1]);
});

test("columns of one unit share a scale only if both stay legible", (t) => {
  const median = createMetric("median", "ms", 1, 2);
  t.deepEqual(draw([median, createMetric("p99", "ms", 2, 4)]).lengths, [0.25, 0.5, 0.5, 1]);
  t.deepEqual(draw([median, createMetric("p99", "ms", 200, 400)]).lengths, [0.5, 0.5, 1, 1]);
});

test("values that span orders of magnitude get a labeled log scale", (t) => {
  const { markup, lengths } = draw([createMetric("lag", "ms", 1, 100, 10_000)]);
  t.true(markup.includes("lag (log scale)"));
  t.true(Math.abs(lengths[1]! - lengths[0]! - (lengths[2]! - lengths[1]!)) < 0.002);
});

test("an outlier is clipped so that the compared cases stay legible", (t) => {
  const { markup, lengths } = draw([createMetric("latency", "ms", 1, 2, 40)], [0, 1]);
  t.deepEqual(lengths, [0.4, 0.8, 1]);
  t.is(markup.match(/clipped/g)?.length, 1);
});

test("losses and unserved requests are marked, and zero losses are not", (t) => {
  const { markup } = draw([
    createMetric("lost", "count", 0, 3),
    createMetric("requestsServed", "share", 1, 0.8),
  ]);
  t.is(markup.match(/harmful/g)?.length, 1);
  t.deepEqual(markup.match(/"shortfall"[^>]*/g), ['"shortfall" style="--length:0.200"']);
});
