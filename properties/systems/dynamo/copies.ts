import type { NodeState } from "../../../sim/systems/dynamo/state.ts";
import { formatVersionId, type Versions } from "../../../sim/systems/dynamo/versions.ts";

/**
 * Maps each key to one string per machine, which lists the versions that the machine stores as a
 * replica. Hints are excluded.
 */
export function describeDynamoCopies(
  views: readonly { readonly state: Readonly<NodeState> }[],
): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { state } of views) {
    for (const [key, { versions }] of state.keys) {
      const list = copies.get(key) ?? [];
      list.push(describeVersions(versions));
      copies.set(key, list);
    }
  }
  return copies;
}

const describeVersions = (versions: Versions): string =>
  versions.map(formatVersionId).join(" and ");

/** A machine's versions of a key, including those that it holds as hints. */
export function listHeld({ keys, hints }: Readonly<NodeState>, key: string): Versions {
  const stored = keys.get(key)?.versions ?? [];
  return hints.size === 0
    ? stored
    : [
        ...stored,
        ...[...hints.values()].flatMap((hintedVersions) => hintedVersions.get(key) ?? []),
      ];
}
