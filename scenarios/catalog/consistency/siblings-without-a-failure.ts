import { addedThingsStayIn } from "../../../properties/dynamo/histories/added-things-stay-in.ts";
import { within } from "../../../properties/figures/figures.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";

const clients = 12;

const load = (
  mix: { readonly addToSet: number } | { readonly get: number; readonly put: number },
) => closedLoop({ mix, keys: uniformKeys({ keys: 10 }), think: constant(ms(5)) });

const fewSiblings = within(
  "mostSiblings",
  { atMost: 7 },
  "A read finds a handful of versions at most.",
  "who reads and merges before it writes leaves one version",
);

/**
 * Nothing fails; it is enough that clients are busy. Each machine has one count in a vector clock. So of two
 * writes by one coordinator that have not seen each other the later seems to descend from the earlier.
 */
export default scenario({
  name: "siblings-without-a-failure",
  topic: "consistency",
  question: "Many clients change the same carts in Dynamo and nothing fails: is anything lost?",
  answer: ({ figure }) => [
    `Yes, ${figure("lostAdditions")} of what was added; if writes are told apart, ${figure("lostAdditions", "writes told apart")}.`,
    "Of two writes by way of one machine the later one looks as if it had seen the other.",
  ],
  source: "DeCandia et al., SOSP 2007, §4.4 and §6.3; basho/riak_kv #746; Preguiça et al., 2010",
  claims: ["D2"],
  figures: { D2: ["additions", "lostAdditions", "siblingReads", "mostSiblings"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: clients / 3 })),
    ...region,
  },
  workload: load({ addToSet: 1 }),
  faults: [],
  duration: seconds(0.3),
  settle: seconds(5),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "a count for each machine",
      system: dynamo(),
      expect: [
        breaks(
          addedThingsStayIn,
          "two carts by way of one coordinator: the later replaces the other",
        ),
        reached("siblings-read"),
      ],
    },
    {
      name: "writes told apart",
      system: dynamo({ tellsWritesApart: true, clockLimit: 50 }),
      expect: [holds(addedThingsStayIn), holds(fewSiblings), reached("siblings-read")],
    },
    {
      name: "writes told apart, clients that seldom read",
      system: dynamo({ tellsWritesApart: true, clockLimit: 50 }),
      workload: load({ get: 0.1, put: 0.9 }),
      expect: [
        breaks(
          fewSiblings,
          "each client replaces what it has seen itself, and that is its own version",
        ),
      ],
    },
  ],
});
