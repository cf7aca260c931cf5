import { within } from "../../../properties/checks/figures/figures.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { threeZones } from "../three-zones.ts";

/**
 * One client updates 20 carts in turn and reads each one first, so there are no concurrent writes.
 */
const singleClientWorkload = scriptedWorkload(
  Array.from({ length: 300 }, (_, index): ScriptedRequest => {
    const call = { kind: "put", condition: undefined, change: { kind: "add" } } as const;
    const key = `cart-${1 + (index % 20)}`;
    return { at: ms(40) * index, client: 0, call: { ...call, key, bytes: 200 } };
  }),
);

const oneVersion = within(
  "siblingReads",
  { atMost: 0 },
  "A single client that reads before each write never sees conflicting versions.",
  "DeCandia et al., SOSP 2007, §4.4",
);

/**
 * A cart's three replicas take turns coordinating its writes, and each has an entry in the vector
 * clock. A full clock drops its oldest entry, which loses the fact that the new version descends
 * from the previous one. Dynamo reaches its limit of ten entries when many fallback nodes are
 * involved. This scenario lowers the limit.
 */
export default scenario({
  name: "vector-clock-truncation",
  topic: "consistency",
  question: "Does vector clock truncation in Dynamo cause false conflicts?",
  answer: {
    outcome: [
      about(
        "vector clocks of two entries",
        ({ counted }) =>
          `${counted("siblingReads", "read")} returned false conflicts with clocks of two entries`,
      ),
      about(
        "vector clocks of up to nine entries",
        ({ counted }) => `${counted("siblingReads", "read")} had conflicts with up to nine`,
      ),
    ],
    result: [],
    cause: [
      about(
        "vector clocks of two entries",
        "A vector clock that drops its oldest entry no longer shows that the new version descends from the old one.",
      ),
      about("vector clocks of two entries", "There was only one client, so no conflict was real."),
    ],
  },
  source: "DeCandia et al., SOSP 2007, §4.4 (clock truncation); basho/riak_core #613",
  claims: ["D2"],
  figures: { D2: ["siblingReads", "maxSiblingsPerKey"] },
  lead: {
    picture: "versions",
    cases: ["vector clocks of two entries", "vector clocks of up to nine entries"],
    metrics: ["siblingReads"],
    labels: {
      siblingReads: "reads with conflicting versions",
    },
  },

  topology: threeZones({ machines: 2, clients: [1, 0, 0] }),
  workload: singleClientWorkload,
  faults: [],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "vector clocks of two entries",
      // A clock is truncated when it reaches the limit, so a limit of 3 keeps two entries.
      system: dynamo({ maxVectorClockEntries: 3 }),
      expect: [
        breaks(
          oneVersion,
          "the truncated vector clock no longer descends from the previous version",
        ),
      ],
    },
    {
      name: "vector clocks of up to nine entries",
      system: dynamo(),
      expect: [holds(oneVersion)],
    },
  ],
});
