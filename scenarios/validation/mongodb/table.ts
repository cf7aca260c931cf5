/**
 * Validates MongoDB's election times. Each row runs a model with the settings in `with`, and
 * compares one `measure` with the `published` value.
 */

import { expMinusOne, ln } from "../../../sim/kernel/random/exact-math.ts";
import type { Table } from "../row.ts";

type Rows = Table["rows"];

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
 * The manual says that the time without a primary "should not typically exceed 12 s". The result
 * may be lower, because at the crash the last contact with the old primary is already up to one
 * heartbeat old.
 */
const outageRows: Rows = [3, 5, 7].map((members) => ({
  row: `${members} members: time without a primary, median`,
  model: "mongodb",
  with: { members },
  measure: "outage",
  published: 12,
  tolerance: 4,
  side: "below",
  source: "MongoDB manual, elections",
}));

export const mongodbTable: Table = {
  name: "mongodb",
  title: "MongoDB: time for a replica set to elect a new primary",
  rows: [...electionStartRows, ...outageRows],
};
