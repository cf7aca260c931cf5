import type { NodeState } from "../../sim/systems/dynamo/state.ts";
import { nameOf, type Versions } from "../../sim/systems/dynamo/versions.ts";

/** By key: the names of the versions that each machine keeps as its own copy, a text a machine. */
export function copiesOf(
  views: readonly { readonly state: Readonly<NodeState> }[],
): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { state } of views) {
    for (const [key, { versions }] of state.keys) {
      const list = copies.get(key) ?? [];
      list.push(versions.map(nameOf).join(" beside "));
      copies.set(key, list);
    }
  }
  return copies;
}

/** A machine's versions of a key, including those that it holds as hints. */
export function listHeld({ keys, hints }: Readonly<NodeState>, key: string): Versions {
  const own = keys.get(key)?.versions ?? [];
  return hints.size === 0
    ? own
    : [...own, ...[...hints.values()].flatMap((kept) => kept.get(key) ?? [])];
}
