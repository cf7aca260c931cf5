import test from "ava";
import { renderReport } from "../page.ts";
import { sampleOutage } from "../test/sample/recording.ts";
import { createCaseView } from "../viewer/case-view.ts";
import type { SeriesRow } from "../viewer/chart.ts";
import { buildAdmissionChart, buildTokenRow } from "./admission-panel.ts";

const plain = sampleOutage(60);

const withTenants = {
  ...plain,
  cases: plain.cases.map((one) => ({
    ...one,
    operations: one.operations.map((operation, index) => ({
      ...operation,
      tenant: index % 2 === 0 ? "shop" : "bank",
      ...(index % 6 === 0 && { outcome: "fail" as const, error: "throttled" }),
    })),
  })),
};

test("a run without throttling or tenants has no admission panel", (t) => {
  t.false(renderReport(plain).includes("case-1-admission"));
});

test("a workload in phases is one row, with lines at phase starts and partition splits", (t) => {
  const inIntervals = plain.cases.map((one) => ({
    ...one,
    operations: one.operations.map((operation) => ({
      ...operation,
      tenant: operation.invoked < 20_000_000 ? "warming" : "after",
    })),
    turningPoints: [{ at: 25_000_000, text: "split" }],
  }));
  const { rows, markers } = buildAdmissionChart(createCaseView(inIntervals[0]!, 1));
  t.deepEqual(
    markers?.map(({ label }) => label),
    ["warming", "after", "split"],
  );
  t.is(rows.length, 1);
});

test("each tenant's areas add up to its attempts, on a shared scale [slow]", (t) => {
  t.true(renderReport(withTenants).includes('id="case-1-admission"'));
  const recording = withTenants.cases[0]!;
  const rows = buildAdmissionChart(createCaseView(recording, 1)).rows as SeriesRow[];
  t.deepEqual(
    rows.map(({ label }) => label),
    ["bank", "shop"],
  );
  t.is(rows[0]!.max, rows[1]!.max);
  for (const { label, series } of rows) {
    const own = recording.operations.filter(
      ({ tenant, phase }) => tenant === label && phase === "load",
    );
    t.deepEqual(
      series.map(({ times, values }) =>
        Math.round(
          values.reduce<number>((total, rate) => total + ((rate ?? 0) * times[1]!) / 1e6, 0),
        ),
      ),
      [
        own.filter(({ outcome }) => outcome === "ok").length,
        own.filter(({ error }) => error === "throttled").length,
      ],
    );
  }
});

test("a bucket names only a hot key, and its scale omits a distant size", (t) => {
  const build = (full: number, share: number) =>
    buildTokenRow({
      name: "orders",
      of: "table",
      side: "write",
      perSecond: 1,
      full,
      levels: [
        [5, 900],
        [9, -3],
      ],
      busiest: { key: "k", share },
    });
  t.like(build(1_000, 0.9), { max: 1_000, series: [{ values: [900, 0, null] }] });
  t.regex(build(1_000, 0.9).note!, /90\s% of requests are for k/);
  t.notRegex(build(1_000, 0.02).note!, /requests/);
  t.is(build(300_000, 0).max, 1_800);
});
