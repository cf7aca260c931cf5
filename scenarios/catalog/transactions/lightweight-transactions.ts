import { cassandraReplicasConverge } from "../../../properties/cassandra/finals/cassandra-replicas-converge.ts";
import { incrementsCountOnce } from "../../../properties/cassandra/histories/increments-count-once.ts";
import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { noLostUpdates } from "../../../properties/histories/no-lost-updates.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { exponential } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Each of 12 clients reads one of 100 counters, puts one more, waits 50 ms, and begins anew. */
const load = (mix: Pick<Partial<Mix>, "increment" | "conditionalIncrement" | "update">) =>
  closedLoop({
    mix,
    keys: uniformKeys({ keys: 100 }),
    think: exponential({ mean: ms(50) }),
    valueBytes: 100,
  });

const source = "Cassandra's manual, lightweight transactions; cassandra.yaml, paxos_variant";

/** By how much clocks that stamp writes may be wrong, either way. */
const clockError = ms(50);

const slower = (atLeast: number, atMost: number, why: string) =>
  timesThatOf("QUORUM", "writeLatencyP50", { atLeast, atMost }, why, source);

const anomaly = "Berenson et al. 1995, P4; claim U2";

export default scenario({
  name: "lightweight-transactions",
  topic: "transactions",
  question:
    "Clients count in Cassandra, by clocks up to 50 ms wrong: how many increments are lost, and what does it cost to lose none?",
  answer: ({ figure, counted }) => [
    `Plain writes lose ${counted("lostIncrements", "increment", "QUORUM")}, and lightweight transactions ${figure("lostIncrements", "lightweight transactions")}, for ${figure("writeLatencyP50", "lightweight transactions")} a write in place of ${figure("writeLatencyP50", "QUORUM")}.`,
    "By clocks that are wrong the later write may have the earlier stamp; to agree on an order takes more rounds.",
  ],
  source,
  claims: ["U2"],
  figures: { U2: ["acknowledged", "lostIncrements", "writeLatencyP50", "messagesPerOperation"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  faults: [],
  duration: seconds(5),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "QUORUM",
      system: cassandra({ clockError }),
      workload: load({ increment: 1 }),
      expect: [
        breaks(
          noLostUpdates,
          "a write stamped by a clock that is behind is lost to an earlier one",
        ),
        holds(within("lostIncrements", { atLeast: 12 }, "Most are lost to the clocks.", anomaly)),
      ],
    },
    {
      name: "QUORUM, exact clocks",
      system: cassandra({ clockError: ms(0) }),
      workload: load({ increment: 1 }),
      expect: [
        holds(
          timesThatOf(
            "QUORUM",
            "lostIncrements",
            { atMost: 0.7 },
            "With exact clocks only increments within a millisecond are lost.",
            anomaly,
          ),
        ),
        holds(cassandraReplicasConverge),
        reached("write-acknowledged", 800),
      ],
    },
    {
      name: "lightweight transactions",
      system: cassandra({ clockError }),
      workload: load({ conditionalIncrement: 1 }),
      expect: [
        holds(noLostUpdates),
        holds(cassandraReplicasConverge),
        holds(slower(2, 4, "Four round trips take the place of one.")),
        reached("paxos-agreed", 800),
      ],
    },
    {
      name: "lightweight transactions, v2",
      system: cassandra({ clockError, paxosVariant: "v2" }),
      workload: load({ conditionalIncrement: 1 }),
      expect: [
        holds(noLostUpdates),
        holds(slower(1.5, 3, "Three round trips take the place of one.")),
        reached("paxos-agreed", 800),
      ],
    },
    {
      name: "conditions for every other write",
      system: cassandra({ clockError }),
      workload: load({ increment: 1, conditionalIncrement: 1 }),
      expect: [
        breaks(noLostUpdates, "who writes without a condition overwrites what was agreed on"),
      ],
    },
    {
      name: "counters",
      system: cassandra({ clockError }),
      workload: load({ update: 1 }),
      expect: [
        holds(noLostUpdates),
        holds(incrementsCountOnce),
        holds(slower(0.5, 2, "Whoever leads an increment is one way more.")),
      ],
    },
    {
      name: "counters, answers lost",
      system: cassandra({ clockError }),
      workload: load({ update: 1 }),
      faults: [packetLoss({ share: 0.02, from: seconds(0), until: seconds(5) })],
      expect: [
        holds(noLostUpdates),
        breaks(incrementsCountOnce, "nothing tells what is tried again from a new increment"),
      ],
    },
    {
      system: dynamodb(),
      workload: load({ conditionalIncrement: 1 }),
      expect: [
        holds(noLostUpdates),
        holds(slower(0.5, 1.5, "The leader looks at the item and writes it in one round trip.")),
      ],
    },
  ],
});
