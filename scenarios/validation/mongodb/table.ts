/**
 * Validates MongoDB's election times. Each row runs a model with the settings in `with`, and
 * compares one `measure` with the `published` value.
 */

import { expMinusOne, ln } from "../../../sim/kernel/random/exact-math.ts";
import type { Rows, Table } from "../row.ts";

/**
 * A secondary starts an election after 10 s without contact with a primary, plus a random offset of
 * up to 15%.
 */
const [baseTimeout, jitter] = [10, 1.5];

/** The first election starts at the minimum of the secondaries' independent timeouts. */
const electionStartRows: Rows = [3, 5, 7].flatMap((members) => {
  const secondaries = members - 1;
  const common = { model: "mongodb", source: "repl_set_config.cpp, formula" };
  const quantile = (share: number): number =>
    baseTimeout - jitter * expMinusOne(ln(1 - share) / secondaries);
  return [
    {
      ...common,
      row: `${members} members: time until an election starts, mean`,
      with: { members },
      measure: "meanSilence",
      published: Number((baseTimeout + jitter / members).toFixed(2)),
      tolerance: 0.1,
    },
    ...[0.1, 0.9].map((share) => ({
      ...common,
      row: `${members} members: time until an election starts, p${share * 100}`,
      with: { members, share },
      measure: "silence",
      published: Number(quantile(share).toFixed(2)),
      tolerance: 0.2,
    })),
  ];
});

/**
 * The manual says that the time without a primary "should not typically exceed 12 s".
 * These rows kill the process, so the new primary does not wait for a heartbeat.
 */
const outageRows: Rows = [3, 5, 7].map((members) => ({
  row: `${members} members: time without a primary after a kill, median`,
  model: "mongodb",
  with: { members, fault: "kill" },
  measure: "outage",
  published: 12,
  tolerance: 4,
  side: "below",
  source: "MongoDB manual, elections",
}));

/**
 * After a power loss, the new primary also waits for its heartbeat to the old one to time out after
 * 10 s. That is usually the first heartbeat after the failure, which begins within 2 s. If that one
 * fails before the election, which ends within 11.5 s, the next one must time out too.
 */
const powerLossRows: Rows = [
  { share: 0.1, published: 10.1, tolerance: 0.6, side: "above" as const },
  { share: 0.95, published: 21.6, tolerance: 1.6, side: "below" as const, samples: 700 },
].map(({ share, ...bounds }) => ({
  row: `3 members: time without a primary after a power loss, p${share * 100}`,
  model: "mongodb",
  with: { share },
  measure: "outage",
  ...bounds,
  source: "topology_coordinator.cpp, formula",
}));

export const mongodbTable: Table = {
  name: "mongodb",
  title: "MongoDB: time for a replica set to elect a new primary",
  rows: [...electionStartRows, ...outageRows, ...powerLossRows],
};
