import { expMinusOne, ln } from "../../../sim/kernel/random/exact-math.ts";
import type { Table } from "../row.ts";

type Rows = Table["rows"];

/** A secondary stands when it has heard nothing of a primary for 10 s and, drawn anew, up to 15 % more. */
const [least, jitter] = [10, 1.5];

/** The first of so many secondaries that draw alike. */
const first: Rows = [3, 5, 7].flatMap((members) => {
  const secondaries = members - 1;
  const given = { model: "mongodb", source: "repl_set_config.cpp, formula" };
  const quantile = (share: number): number =>
    least - jitter * expMinusOne(ln(1 - share) / secondaries);
  return [
    {
      ...given,
      row: `${members} members: silence before one stands, mean`,
      with: { members },
      measure: "meanSilence",
      published: Number((least + jitter / members).toFixed(2)),
      tolerance: 0.1,
    },
    ...[0.1, 0.9].map((share) => ({
      ...given,
      row: `${members} members: silence before one stands, p${share * 100}`,
      with: { members, share },
      measure: "silence",
      published: Number(quantile(share).toFixed(2)),
      tolerance: 0.2,
    })),
  ];
});

/** "Should not typically exceed 12 s"; the last sign of the old primary is up to a heartbeat old when it is gone. */
const outages: Rows = [3, 5, 7].map((members) => ({
  row: `${members} members: without a primary, median`,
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
  title: "MongoDB: how soon a replica set has another primary",
  rows: [...first, ...outages],
};
