import type { Duration } from "../../../kernel/time.ts";
import { type IndexSpec, isGlobal, type TableSpec } from "../tables.ts";

/**
 * Returns the new table definition with its index changes scheduled: added indexes are created from
 * `now`, and removed ones are deleted at `now` (`index-propagation/backfill.ts`, `deletion.ts`). An
 * index that reuses an old name is a separate index.
 */
export function scheduleIndexChanges(
  before: TableSpec,
  after: TableSpec,
  now: Duration,
): TableSpec {
  const existing = before.indexes ?? [];
  const requested = after.indexes ?? [];
  const isActive = ({ until }: IndexSpec): boolean => until === undefined;
  const findActiveMatch = ({ name }: IndexSpec): IndexSpec | undefined =>
    existing.findLast((index) => (index.called ?? index.name) === name && isActive(index));
  const kept = existing.map((index): IndexSpec => {
    if (!isActive(index) || !isGlobal(index)) return index;
    const next = requested.find((one) => findActiveMatch(one) === index);
    if (next === undefined) return { ...index, until: now };
    return next.capacity === undefined ? index : { ...index, capacity: next.capacity };
  });
  const added = requested
    .filter((index) => findActiveMatch(index) === undefined)
    .map((index): IndexSpec => {
      const earlier = existing.filter(({ name, called = name }) => called === index.name).length;
      const uniqueName =
        earlier === 0 ? {} : { name: `${index.name}~${earlier + 1}`, called: index.name };
      return { ...index, ...uniqueName, from: now };
    });
  const indexes = [...kept, ...added];
  const { indexes: _asked, ...others } = after;
  return indexes.length === 0 ? others : { ...others, indexes };
}
