/** A small cluster with fast failure detection, used to reproduce Cassandra bugs. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/cassandra/bugs.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";

interface ReproductionOptions {
  readonly faults?: readonly FaultSpec[];
  readonly config?: Partial<Config>;
  readonly workload?: Workload;
  /** Nodes in each of the three zones. */
  readonly machines?: number;
}

export const createWorkload = (mix: Partial<Mix>, keys = 40, perSecond = 100) =>
  openLoop({ arrivals: poisson({ perSecond }), mix, reads: "strong", keys: uniformKeys({ keys }) });

const defaultWorkload = createWorkload({ get: 0.5, put: 0.5 });

/** Shortens timers that take seconds or hours in a real cluster. */
const fastTimers: Partial<Config> = {
  phiConvictThreshold: 1,
  gossipInterval: ms(200),
  gossipSettleRounds: 0,
  hintFlushPeriod: ms(500),
  hintDeliveryInterval: ms(500),
  writeTimeout: ms(500),
  clockError: ms(0),
  casContentionTimeout: ms(100),
  reconnectBaseDelay: ms(100),
  reconnectMaxDelay: ms(500),
};

/** A connection would hide these faults from the protocol. */
const messageFaults: readonly string[] = ["packet-loss", "duplication", "reordering"];

const createReproduction = ({
  faults = [],
  config = {},
  workload = defaultWorkload,
  machines = 1,
}: ReproductionOptions = {}): Scenario =>
  scenario({
    name: "shows-a-bug-of-cassandra",
    question: "Does Cassandra keep acknowledged writes at the requested consistency level?",
    source: "bugs.ts",
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
      ...(faults.some(({ kind }) => messageFaults.includes(kind)) && { transport: "datagrams" }),
    },
    workload,
    faults,
    duration: seconds(5),
    settle: seconds(4),
    seeds: { first: 1, count: 20 },
    cases: [
      {
        system: cassandra({
          writeConsistency: "QUORUM",
          ...fastTimers,
          commitlogSync: "batch",
          ...config,
        }),
        expect: [],
      },
    ],
  });

export const defineBug = createBugDefiner(bugs, createReproduction);

export const storageNodes = ["storage-a-1", "storage-b-1", "storage-c-1"];
export const lossyNetwork = packetLoss({
  share: 0.2,
  between: [storageNodes, storageNodes],
  from: seconds(0.5),
  until: seconds(5),
});
