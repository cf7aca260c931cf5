import { testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import type { ResourceDemand } from "../../properties/results/capacity-demand.ts";
import { renderPartitionLoads } from "./partition-loads.ts";
import {
  createInput,
  demand,
  listCaptions,
  listMatches,
  type RecordedCase,
  resource,
} from "./recordings.test-helper.ts";

const render = (cases: RecordedCase[]) => renderPartitionLoads(createInput(cases))?.markup;
const loads = (limit: number, ...all: number[]) => all.map((requested) => ({ requested, limit }));
const hot = demand(resource(loads(80, 20, 128, 80)));
const unlimited = demand(resource([{ requested: 32 }]));

testRule(
  "the caption names the busiest partition of the first case",
  (cases: RecordedCase[]) => listCaptions(render(cases))[0],
  [
    [[{}], undefined],
    [[demand(resource([]))], undefined],
    [[hot], "The busiest of 3 partitions received 128 WCU on average, and its limit is 80."],
    [[unlimited, hot], "A: The only partition received 32 WCU on average."],
    [
      [
        demand(
          resource(loads(80, 1), { busiest: [] }),
          resource(loads(9, 4, 7), { name: "orders/byDate", direction: "read" }),
        ),
      ],
      "The busiest of 2 partitions of GSI byDate received 7 RCU on average, and its limit is 9.",
    ],
  ],
);

/** Returns each box as "tone x y width height". The bars share 324 by 64 pixels, and fill 85% of the width. */
const listBoxes = (cases: RecordedCase[]) =>
  Array.from(
    render(cases)!.matchAll(
      /<rect x="(.*?)" y="(.*?)" width="(.*?)" height="(.*?)" fill="var\(--(\w+)/g,
    ),
    ([, x, y, width, height, tone]) => [tone, x, y, width, height].join(" "),
  );

testRule(
  "a load fills a box as high as its limit or overflows it, on one scale for both cases",
  listBoxes,
  [
    [
      [hot],
      [
        "hair 0 -40 91.8 40",
        "ok 0 -10 91.8 10",
        "hair 108 -40 91.8 40",
        "ok 108 -40 91.8 40",
        "throttled 108 -64 91.8 24",
        "hair 216 -40 91.8 40",
        "ok 216 -40 91.8 40",
      ],
    ],
    [
      [demand(resource(loads(128, 0))), unlimited, hot],
      ["hair 0 -64 275.4 64", "hair 0 -16 275.4 16", "ok 0 -16 275.4 16"],
    ],
    [[demand(resource([{ requested: 0 }]))], []],
  ],
);

testRule(
  "above 60 partitions, only the busiest are drawn, in order of load",
  (count: number) => {
    const cases = [
      demand(resource(loads(64, ...Array.from({ length: count }, (_, index) => index + 1)))),
    ];
    const heights = listBoxes(cases)
      .filter((box) => box.startsWith("ok"))
      .map((box) => Number(box.split(" ")[4]));
    return [listMatches(render(cases), /<\/tspan>(.*?)</g)[0], heights[0], heights.at(-1)];
  },
  [
    [60, ["WCU of 60 partitions", 1, 60]],
    [61, ["WCU of the busiest 60 of 61 partitions", 61, 2]],
  ],
);

testRule(
  "each case has a row of 96 pixels, with a line at its limit",
  (pattern: RegExp) => listMatches(render([hot, unlimited]), pattern),
  [
    [/viewBox="(.*?)"/g, ["0 0 400 192"]],
    [/translate\(0 (.*?)\)/g, ["90", "186"]],
    [/<text y="-76">(.*?)<\/text>/g, ["A: WCU of 3 partitions", "B: WCU of 1 partition"]],
    [/<path d="(.*?)"/g, ["M0 -40h324"]],
    [/x="328" y="-36">(.*?)</g, ["limit 80"]],
    [/aria-label="A: .*? (B: .*?)"/g, ["B: The only partition received 32 WCU on average."]],
  ],
);

testRule(
  "a table that was throttled as a whole also shows its partitions",
  (own: ResourceDemand) => listCaptions(render([demand(own)]))[0],
  [
    [
      resource(loads(80, 7), { throttling: [{ cause: "resource", from: 0, attempts: 1 }] }),
      /received 7 WCU/,
    ],
  ],
);
