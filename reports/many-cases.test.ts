import test from "ava";
import { renderReport } from "./page.ts";
import { sampleOutage } from "./test/sample/recording.ts";

const one = sampleOutage(500);

const pageOf = (cases: number): string => {
  const all = <One>(list: readonly One[]): readonly One[] => Array(cases).fill(list[0]);
  return renderReport({
    result: { ...one.result, cases: all(one.result.cases) },
    cases: all(one.cases),
  });
};

test("eight busy cases fit in a page under two megabytes [slow]", (t) => {
  const page = pageOf(8);
  t.true(page.length < 2_000_000, `${page.length}`);
  t.is(page.match(/data-chart="timeline"/g)?.length, 8);
});
