import { ChangedKeys } from "../../sim/parts/collections/key-changes.ts";

/** Counts the keys that pass a test of the replicas' stores. Only changed keys are tested again. */
export class KeyCount {
  private readonly changes = new ChangedKeys<string>();
  private readonly matching = new Set<string>();

  /** The result of `matches` must depend only on the key's entries in the stores. */
  update(
    stores: readonly ReadonlyMap<string, unknown>[],
    matches: (key: string) => boolean,
  ): number {
    for (const key of this.changes.take(...stores)) {
      if (matches(key)) this.matching.add(key);
      else this.matching.delete(key);
    }
    return this.matching.size;
  }
}
