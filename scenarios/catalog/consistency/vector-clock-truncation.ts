import { within } from "../../../properties/figures/figures.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";

/** One client changes twenty carts in turn, and reads each before: nothing is ever written side by side. */
const alone = writtenWorkload(
  Array.from({ length: 300 }, (_, index): WrittenRequest => {
    const call = { kind: "put", condition: undefined, change: { kind: "add" } } as const;
    const key = `cart-${1 + (index % 20)}`;
    return { at: ms(40) * index, client: 0, call: { ...call, key, bytes: 200 } };
  }),
);

const oneVersion = within(
  "siblingReads",
  { atMost: 0 },
  "Who writes alone, and has read before, never finds two versions.",
  "DeCandia et al., SOSP 2007, §4.4",
);

/**
 * The three machines that keep a cart coordinate its writes in turn, and each has an entry in its clock. A
 * clock that is full forgets its oldest entry, and with it that the new version descends from the one before.
 * Dynamo's limit of ten is reached when many machines stand in for others; here it is set lower.
 */
export default scenario({
  name: "vector-clock-truncation",
  topic: "consistency",
  question:
    "Dynamo's vector clocks lose old entries: does a careful client see conflicts it never made?",
  answer: ({ figure, counted }) => [
    `Yes: with clocks cut to two entries ${counted("siblingReads", "read")} find several versions, and with enough entries ${figure("siblingReads", "up to nine entries")}.`,
    "A clock that forgets its oldest entry no longer shows that the new version follows the old one.",
  ],
  source: "DeCandia et al., SOSP 2007, §4.4 (clock truncation); basho/riak_core #613",
  claims: ["D2"],
  figures: { D2: ["siblingReads", "mostSiblings"] },

  topology: {
    zones: [
      { name: "a", machines: 2, clients: 1 },
      { name: "b", machines: 2 },
      { name: "c", machines: 2 },
    ],
    ...region,
  },
  workload: alone,
  faults: [],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "two entries",
      system: dynamo({ clockLimit: 3 }),
      expect: [breaks(oneVersion, "the new version has forgotten the old one")],
    },
    {
      name: "up to nine entries",
      system: dynamo(),
      expect: [holds(oneVersion)],
    },
  ],
});
