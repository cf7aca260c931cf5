import { addedThingsStayIn } from "../../../properties/dynamo/histories/added-things-stay-in.ts";
import { removedThingsStayOut } from "../../../properties/dynamo/histories/removed-things-stay-out.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import type { Call, Requirement } from "../../../sim/client/call.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Clients by their places: one in zone a, one in zone b. */
const phone = 0;
const laptop = 1;

const carts = 20;

/**
 * Each cart begins with a book and a pen. The laptop adds a mug; a second later the phone, which has not
 * heard of it, takes out the pen. The last five carts have no mug: there only the phone writes.
 */
const shopping = (condition: Requirement | undefined) =>
  writtenWorkload(
    Array.from({ length: carts }, (_, index) => {
      const key = `cart-${index + 1}`;
      const look: Call = { kind: "get", key, consistency: "strong", bytes: 10 };
      const put = (value: string): Call => ({ kind: "put", key, value, condition, bytes: 100 });
      const at = (second: number) => seconds(second) + ms(20) * index;
      const isShared = index < carts - 5;
      return [
        { at: at(1), client: phone, call: put("book pen") },
        { at: at(2), client: phone, call: look },
        { at: at(2.5), client: laptop, call: look },
        ...(isShared ? [{ at: at(5), client: laptop, call: put("book pen mug") }] : []),
        { at: at(isShared ? 6 : 3), client: phone, call: put("book") },
        { at: at(12), client: laptop, call: look },
      ];
    }).flat(),
  );

export default scenario({
  name: "dynamo-shopping-cart",
  topic: "consistency",
  question: "Two devices change a shopping cart during a network cut: what is in it afterwards?",
  answer: ({ figure }) => [
    `In Dynamo a removed thing comes back when carts are merged, and an added one is gone when the last writer wins; DynamoDB keeps one cart, and takes ${figure("acknowledged", "conditional writes")} changes in place of ${figure("acknowledged")}.`,
    "Dynamo lets both sides write, and afterwards something has to give.",
  ],
  source: "DeCandia et al., SOSP 2007, §4.4 and §6; DynamoDB's paper (ATC '22), §3",
  claims: ["D2"],
  figures: { D2: ["siblingReads", "acknowledged"] },

  topology: {
    zones: [
      { name: "a", machines: 2, clients: 1 },
      { name: "b", machines: 2, clients: 1 },
      { name: "c", machines: 2 },
    ],
    ...region,
  },
  workload: shopping(undefined),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(4), until: seconds(9) })],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "merged by the shop",
      system: dynamo(),
      expect: [
        holds(addedThingsStayIn),
        breaks(removedThingsStayOut, "the cart with the mug still has the pen, and all is merged"),
      ],
    },
    {
      name: "last writer wins",
      system: dynamo({ reconciliation: "last-writer-wins" }),
      expect: [
        holds(removedThingsStayOut),
        breaks(addedThingsStayIn, "the phone's cart is the later one, and has no mug"),
      ],
    },
    {
      name: "conditional writes",
      system: dynamodb({ firstLeader: "b" }),
      workload: shopping("unchanged"),
      expect: [holds(addedThingsStayIn), holds(removedThingsStayOut)],
    },
  ],
});
