import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { createFacts, side, span, zones } from "./cases.test-helper.ts";
import { areRegionsWritable, describeSide } from "./side-text.ts";

const none = { sent: 0, served: 0 };
const idle = { reads: none, writes: none };

testRule(
  "a side reports what its clients saw while partitioned",
  (rest: Partial<SideFacts>) => describeSide(side("half", "a", { places: zones(), ...rest }))[1],
  [
    [
      { writes: { sent: 40, served: 10 }, reads: { sent: 60, served: 30 } },
      "served 25 % of 40 writes and 50 % of 60 reads while partitioned, no write outage",
    ],
    [
      { reads: none, writes: { sent: 1, served: 1 } },
      "served 100 % of 1 write while partitioned, no write outage",
    ],
    [idle, "sent no requests while partitioned"],
    [
      { ...idle, servedAfterHeal: 2 },
      "sent 2 requests while partitioned, served just after the network healed",
    ],
    [
      { reads: { ...none, unsupported: 2 }, writes: { ...none, unsupported: 3 } },
      "sent no supported requests while partitioned, 5 unsupported requests not counted",
    ],
    [{ servedAfterHeal: 2 }, /partitioned, no write outage$/],
    [
      { servedAfterHeal: 2, writes: { sent: 2, served: 0 } },
      /partitioned, 2 requests waited until the network healed$/,
    ],
    [
      { throttledWrites: 2, rolledBack: 3, writeLatency: 4e3, outage: span(1, 6) },
      /, 2 writes throttled, 3 writes later rolled back, write p50 4 ms, write outage of 5 s$/,
    ],
    [{ outage: { ...span(1, 6), isPartial: true } }, /5 s for some keys$/],
    [{ places: zones("a"), periods: [span(1, 2), span(5, 6)] }, /^zone a, at 1 s and 5 s: served/],
  ],
);

testRule(
  "a side is named by its position",
  (position: SideFacts["position"], names: string[]) =>
    describeSide(side(position, "", { places: zones(...names) }))[0],
  [
    [undefined, ["a"], "one side"],
    ["majority", ["a", "b"], "majority side"],
    ["region", ["a"], "Region"],
    ["region", ["a", "b"], "Regions"],
  ],
);
const region = side("region", "a", { writes: { sent: 1, served: 1 } });

testRule(
  "Regions stayed writable if each served all of its writes",
  (sides: SideFacts[]) => areRegionsWritable(createFacts({ sides })),
  [
    [[], false],
    [[region], true],
    [[region, side("half", "b")], false],
    [[{ ...region, writes: none }], false],
    [[{ ...region, writes: { sent: 2, served: 1 } }], false],
    [[{ ...region, outage: span(1, 2) }], false],
  ],
);
