/**
 * Version IDs, each a coordinator name and that coordinator's counter. A vector clock stores one
 * counter per name, so a version supersedes all earlier versions with the same name. With the
 * `dottedVersionVectors` setting, a write that has not seen the coordinator's latest version of the key
 * gets a separate name. `state.createdVersions` then holds, for each key, the latest version under each of
 * this node's names.
 */

import { getNodeCount, type VectorClock } from "../../parts/replication/vector-clock.ts";
import type { DynamoRecord } from "./messages.ts";
import type { NodeState } from "./state.ts";
import type { Version } from "./versions.ts";

/** Allocates the ID for a write whose client has read the versions that `clientClock` covers. */
export function allocateVersionId(
  state: NodeState,
  key: string,
  clientClock: VectorClock,
): Pick<Version, "node" | "count"> {
  state.count += 1;
  const { name, count, createdVersions: latestByKey, setup } = state;
  if (!setup.config.dottedVersionVectors) return { node: name, count };
  const latest = latestByKey?.get(key) ?? [];
  const continued = latest.find(
    (version) => getNodeCount(clientClock, version.node) >= version.count,
  );
  const node = continued?.node ?? (latest.length === 0 ? name : `${name}/${latest.length + 1}`);
  recordVersion(state, key, { node, count });
  return { node, count };
}

function recordVersion(
  state: NodeState,
  key: string,
  version: Pick<Version, "node" | "count">,
): void {
  const { node, count } = version;
  state.createdVersions ??= new Map();
  // Keep the newer version, because a late hint or repair can put an older version after a newer
  // one on disk.
  if (state.createdVersions.get(key)?.some((each) => each.node === node && each.count > count))
    return;
  const others = (state.createdVersions.get(key) ?? []).filter((each) => each.node !== node);
  state.createdVersions.set(key, [...others, { node, count }]);
}

export function restoreVersionCounter(state: NodeState, records: readonly DynamoRecord[]): void {
  const { name, setup } = state;
  for (const record of records) {
    if (record.kind !== "keep") continue;
    for (const { node, count } of record.versions) {
      if (node !== name && !node.startsWith(`${name}/`)) continue;
      state.count = Math.max(state.count, count);
      if (setup.config.dottedVersionVectors) recordVersion(state, record.key, { node, count });
    }
  }
}
