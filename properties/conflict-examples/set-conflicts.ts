/** Finds concurrent changes to a value that is a set of items, such as a shopping cart. */

import { splitWords } from "../../sim/client/workload/word-sets.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { VersionExample, VersionWrite } from "../results/example-data.ts";
import type { KeyHistory } from "./key-history.ts";

/** The part of an example that depends on the kind of conflict. */
export type VersionConflict = Pick<
  VersionExample,
  "result" | "writes" | "loser" | "item" | "reads"
>;

interface SetChange {
  readonly write: VersionWrite;
  readonly before: ReadonlySet<string>;
  readonly after: ReadonlySet<string>;
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

const toItems = (values: readonly Value[]): ReadonlySet<string> =>
  new Set(values.flatMap(splitWords));

/** True if a client wrote a string that kept some of the items that it had read. */
export const holdsSets = ({ writes }: KeyHistory): boolean =>
  writes.every(({ kind, value }) => kind === "put" && typeof value === "string") &&
  writes.some(({ base = [], value }) => {
    const before = toItems(base);
    return !base.includes(value!) && splitWords(value!).some((item) => before.has(item));
  });

function toChange(write: VersionWrite): SetChange {
  const [before, after] = [toItems(write.base ?? []), toItems([write.value!])];
  const added = [...after].filter((item) => !before.has(item));
  const removed = [...before].filter((item) => !after.has(item));
  return { write, before, after, added, removed };
}

/** Each write is compared with this many of the following writes. */
const maxDistance = 6;

/** Lists pairs of acknowledged writes of which neither had seen the other's change. */
export function listSetConflicts({ writes, reads }: KeyHistory): VersionConflict[] {
  const final = reads.find(({ isFinal }) => isFinal);
  if (final === undefined) return [];
  const finalItems = toItems(final.values);
  const changes = writes.filter(({ outcome }) => outcome !== "fail").map(toChange);
  const everRemoved = new Set(changes.flatMap(({ removed }) => removed));
  const additions = new Map<string, number>();
  for (const item of changes.flatMap(({ added }) => added))
    additions.set(item, (additions.get(item) ?? 0) + 1);
  const siblingReads = reads.filter(({ values }) => values.length > 1);

  const classify = (pair: readonly [SetChange, SetChange]): VersionConflict | undefined => {
    const both = [pair[0].write, pair[1].write] as const;
    for (const loser of [0, 1] as const) {
      const [own, other] = [pair[loser], pair[1 - loser]!];
      const common = { writes: both, loser, reads: [final] };
      const returned = own.removed.find(
        (item) => finalItems.has(item) && other.after.has(item) && (additions.get(item) ?? 0) <= 1,
      );
      if (returned !== undefined) return { ...common, result: "item-returned", item: returned };
      const lost = own.added.find((item) => !finalItems.has(item) && !everRemoved.has(item));
      if (lost !== undefined && isKept(other))
        return { ...common, result: "item-lost", item: lost };
    }
    if (!pair.every(isKept)) return undefined;
    const read = siblingReads.find(({ values }) =>
      both.every(({ value }) => values.includes(value!)),
    );
    return { result: read ? "siblings" : "both-kept", writes: both, reads: [read ?? final] };
  };
  const isKept = ({ added, removed }: SetChange): boolean =>
    added.every((item) => finalItems.has(item)) && removed.every((item) => !finalItems.has(item));

  const usable = changes.filter(
    ({ write }) => write.outcome === "ok" && write.base !== undefined && write.ended! < final.sent,
  );
  return usable.flatMap((first, index) =>
    usable
      .slice(index + 1, index + 1 + maxDistance)
      .filter((second) => hasMissed(second, first) && hasMissed(first, second))
      .flatMap((second) => classify([first, second]) ?? []),
  );
}

/** True if the set that `reader` started from shows none of the other client's changes. */
const hasMissed = (reader: SetChange, { write, added, removed }: SetChange): boolean =>
  reader.write.client !== write.client &&
  added.length + removed.length > 0 &&
  added.every((item) => !reader.before.has(item)) &&
  removed.every((item) => reader.before.has(item));
