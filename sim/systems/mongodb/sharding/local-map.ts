import { getNewestVersion } from "../documents.ts";
import type { MemberState } from "../state.ts";
import { type ClusterMap, mapDocumentName } from "./cluster-map.ts";

/**
 * Returns the cluster map from this member's documents. Like any document, it is replicated and
 * rolled back with the oplog.
 */
export function getLocalMap({ cluster, documents }: MemberState): ClusterMap | undefined {
  if (cluster === undefined) return undefined;
  const found = getNewestVersion(documents, mapDocumentName);
  if (found === undefined) return undefined;
  if (cluster.readAt !== found.at) {
    cluster.readAt = found.at;
    cluster.map = JSON.parse(String(found.value));
  }
  return cluster.map;
}
