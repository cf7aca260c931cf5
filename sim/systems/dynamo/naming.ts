/**
 * Names of versions: who coordinated the write, and that one's next number. A clock says of each name how
 * far it has come, so a version covers all earlier ones under its name. Where a coordinator tells writes
 * apart, one that has not seen its latest version of the key goes by a name of its own.
 */

import { countOf, type VectorClock } from "../../parts/vector-clock.ts";
import type { DynamoRecord } from "./messages.ts";
import type { NodeState } from "./state.ts";
import type { Version } from "./versions.ts";

/** For a write whose client has seen what `seen` covers. */
export function nextName(
  state: NodeState,
  key: string,
  seen: VectorClock,
): Pick<Version, "node" | "count"> {
  state.count += 1;
  const { name, count, made, setup } = state;
  if (!setup.config.tellsWritesApart) return { node: name, count };
  const latest = made?.get(key) ?? [];
  const continued = latest.find((version) => countOf(seen, version.node) >= version.count);
  const node = continued?.node ?? (latest.length === 0 ? name : `${name}/${latest.length + 1}`);
  note(state, key, { node, count });
  return { node, count };
}

function note(state: NodeState, key: string, version: Pick<Version, "node" | "count">): void {
  const { node, count } = version;
  state.made ??= new Map();
  // A late hint or repair can put an older version after a newer one on disk.
  if (state.made.get(key)?.some((each) => each.node === node && each.count > count)) return;
  const others = (state.made.get(key) ?? []).filter((each) => each.node !== node);
  state.made.set(key, [...others, { node, count }]);
}

/** After a restart: goes on counting where it was. */
export function recallVersions(state: NodeState, records: readonly DynamoRecord[]): void {
  const { name, setup } = state;
  for (const record of records) {
    if (record.kind !== "keep") continue;
    for (const { node, count } of record.versions) {
      if (node !== name && !node.startsWith(`${name}/`)) continue;
      state.count = Math.max(state.count, count);
      if (setup.config.tellsWritesApart) note(state, record.key, { node, count });
    }
  }
}
