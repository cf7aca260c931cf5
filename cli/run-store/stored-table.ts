/** A described table as a run's file keeps it, so that the run can be repeated without the file it came from. */

import * as v from "valibot";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import { listOf, oneOfThese, onlyOf, positive, text } from "../reading/stored-parts.ts";

const units = v.exactOptional(positive);

const policy = v.exactOptional(
  onlyOf({ least: positive, most: positive, target: v.exactOptional(positive) }),
);

const capacity = onlyOf({
  mode: oneOfThese(["provisioned", "on-demand"]),
  read: units,
  write: units,
  scaling: v.exactOptional(onlyOf({ read: policy, write: policy })),
  warmRead: units,
  warmWrite: units,
  maxRead: units,
  maxWrite: units,
});

const index = onlyOf({
  name: text,
  kind: oneOfThese(["global", "local"]),
  partitionKey: v.exactOptional(text),
  sortKey: v.exactOptional(text),
  projection: v.union(
    [v.picklist(["all", "keys-only"]), listOf(text)],
    "all, keys-only or a list of attributes",
  ),
  capacity: v.exactOptional(capacity),
});

const described = onlyOf({
  name: text,
  partitionKey: text,
  sortKey: v.exactOptional(text),
  capacity,
  indexes: listOf(index),
  bytes: v.exactOptional(v.pipe(v.number("a number"), v.minValue(0, "at least 0"))),
  stream: v.exactOptional(
    oneOfThese(["keys-only", "new-image", "old-image", "new-and-old-images"]),
  ),
  expiry: v.exactOptional(text),
  regions: v.exactOptional(listOf(text)),
  strong: v.exactOptional(onlyOf({ witness: v.exactOptional(text) })),
});

/** A table that a run was given. */
export interface GivenTable {
  readonly from: string;
  readonly described: DescribedTable;
}

export const givenTable = onlyOf({ from: text, described });
