import { setAdditionsSurvive } from "../../../properties/checks/histories/set-additions-survive.ts";
import { setRemovalsSurvive } from "../../../properties/systems/dynamo/histories/set-removals-survive.ts";
import type { Call, WriteRequirement } from "../../../sim/client/call.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/** Client indexes. The phone is in zone a and the laptop is in zone b. */
const phone = 0;
const laptop = 1;

const carts = 20;

/**
 * Each cart starts with a book and a pen. The laptop adds a mug. A second later the phone, which
 * has not seen the mug, removes the pen. In the last five carts, only the phone writes.
 */
const createShoppingWorkload = (condition: WriteRequirement | undefined) =>
  scriptedWorkload(
    Array.from({ length: carts }, (_, index) => {
      const key = `cart-${index + 1}`;
      const read: Call = { kind: "get", key, consistency: "strong", bytes: 10 };
      const put = (value: string): Call => ({ kind: "put", key, value, condition, bytes: 100 });
      const at = (second: number) => seconds(second) + ms(20) * index;
      const isShared = index < carts - 5;
      return [
        { at: at(1), client: phone, call: put("book pen") },
        { at: at(2), client: phone, call: read },
        { at: at(2.5), client: laptop, call: read },
        ...(isShared ? [{ at: at(5), client: laptop, call: put("book pen mug") }] : []),
        { at: at(isShared ? 6 : 3), client: phone, call: put("book") },
        { at: at(12), client: laptop, call: read },
      ];
    }).flat(),
  );

export default scenario({
  name: "dynamo-shopping-cart",
  topic: "consistency",
  question: "What happens when two devices update a shopping cart during a network partition?",
  answer: {
    outcome: [
      about(
        "Dynamo, carts are merged",
        ({ finding }) =>
          `${finding("set-removals-survive", "no removed items came back")} when Dynamo merged the carts`,
      ),
      about("Dynamo, last writer wins", ({ loss }) => `${loss()} when the last writer won`),
    ],
    result: [
      about(
        ["Dynamo, carts are merged", "Dynamo, last writer wins"],
        "Dynamo accepted both updates, and then either restored a removed item or lost an added one.",
      ),
    ],
    cause: [
      about(
        ["Dynamo, carts are merged", "DynamoDB, conditional writes"],
        "Dynamo accepts writes on both sides and resolves the conflict afterward. DynamoDB accepts writes only on the majority side.",
      ),
    ],
  },
  source: "DeCandia et al., SOSP 2007, §4.4 and §6; DynamoDB's paper (ATC '22), §3",
  claims: ["D2"],
  figures: { D2: ["siblingReads", "acknowledged"] },
  lead: {
    picture: "versions",
    cases: ["Dynamo, carts are merged", "Dynamo, last writer wins"],
    metrics: ["writesServed", "set-additions-survive", "set-removals-survive"],
    labels: {
      "set-additions-survive": "added items are kept",
      "set-removals-survive": "removed items stay removed",
    },
  },

  topology: threeZones({ machines: 2, clients: [1, 1, 0] }),
  workload: createShoppingWorkload(undefined),
  faults: [networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(4), until: seconds(9) })],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Dynamo, carts are merged",
      system: dynamo(),
      expect: [
        holds(setAdditionsSurvive),
        breaks(
          setRemovalsSurvive,
          "a concurrent version still has the removed item, and merging takes the union",
        ),
      ],
    },
    {
      name: "Dynamo, last writer wins",
      system: dynamo({ conflictResolution: "last-writer-wins" }),
      expect: [
        holds(setRemovalsSurvive),
        breaks(
          setAdditionsSurvive,
          "the newer version replaces a concurrent one that has the added item",
        ),
      ],
    },
    {
      name: "DynamoDB, conditional writes",
      system: dynamodb({ firstLeader: "b" }),
      workload: createShoppingWorkload("unchanged"),
      expect: [holds(setAdditionsSurvive), holds(setRemovalsSurvive)],
    },
  ],
});
