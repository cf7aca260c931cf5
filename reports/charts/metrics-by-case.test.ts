import test from "ava";
import { matchesGolden } from "../golden-picture.test-helper.ts";
import { drawMetricsByCase } from "./metrics-by-case.ts";

const perSecond = (value: number) => ({ value, unit: "1/s" });

test("the highest value has the longest bar, and a missing value has no bar", (t) => {
  const picture = drawMetricsByCase({
    id: "figures",
    cases: ["quiet", "<many> keys", "one hot item"],
    figures: [
      {
        name: "admittedPerSecond",
        heading: "writes admitted",
        values: [perSecond(300), perSecond(1_500), undefined],
      },
      { name: "lost", heading: "writes lost", values: [0, 0, 0].map(perSecond) },
    ],
  });
  const bars = [...picture.markup.matchAll(/class="ok fill"[^>]* width="([\d.]+)"/g)];
  const [quiet, busy] = bars.map(([, width]) => Number(width));
  t.is(bars.length, 2);
  t.true(Math.abs(busy! / quiet! - 5) < 0.01);
  t.true(picture.markup.includes("&lt;many&gt; keys"));
  matchesGolden(t, "figures-by-case", picture);
});
