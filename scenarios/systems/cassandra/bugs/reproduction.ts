/** The cluster in which bugs of Cassandra are shown: small, and quick to notice. */

import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../../sim/client/workload/mix.ts";
import { openLoop, type Workload } from "../../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../../sim/faults/packet-loss.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { constant } from "../../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import type { Config } from "../../../../sim/systems/cassandra/settings.ts";
import { type Scenario, scenario } from "../../../engine/scenario.ts";
import { cassandra } from "../../cassandra.ts";

interface Shown {
  readonly faults?: readonly FaultSpec[];
  readonly config?: Partial<Config>;
  readonly workload?: Workload;
  /** Nodes in each of three zones. */
  readonly machines?: number;
}

export const asking = (mix: Partial<Mix>, keys = 40, perSecond = 100) =>
  openLoop({ arrivals: poisson({ perSecond }), mix, keys: uniformKeys({ keys }) });

const plain = asking({ get: 0.5, put: 0.5 });

/** What takes seconds and hours in a real cluster takes less here. */
const quick: Partial<Config> = {
  phiConvictThreshold: 1,
  gossipEvery: ms(200),
  hintsEvery: ms(500),
  writeTimeout: ms(500),
  clockError: ms(0),
  casContentionTimeout: ms(100),
};

export const reproduction = ({
  faults = [],
  config = {},
  workload = plain,
  machines = 1,
}: Shown = {}): Scenario =>
  scenario({
    name: "shows-a-bug-of-cassandra",
    question: "Does Cassandra keep what it acknowledged, at the level that was asked for?",
    source: "bugs.ts",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
    },
    workload,
    faults,
    duration: seconds(5),
    settle: seconds(4),
    seeds: { first: 1, count: 20 },
    cases: [{ system: cassandra({ ...quick, ...config }), expect: [] }],
  });

export const nodes = ["storage-a-1", "storage-b-1", "storage-c-1"];
export const lossy = packetLoss({
  share: 0.2,
  between: [nodes, nodes],
  from: seconds(0.5),
  until: seconds(5),
});
