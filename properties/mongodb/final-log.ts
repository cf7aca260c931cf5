import type { LoggedWrite } from "../linearizability/logged-order.ts";
import type { World } from "../property.ts";
import { setsOf } from "./copies.ts";
import { trackOplogs } from "./oplog-tree.ts";

/** By document: the clients' writes that were not rolled back, on all shards. */
export function readFinalLog(world: World): (key: string) => readonly LoggedWrite[] {
  const oplogs = [...setsOf(world).values()].map((members) => ({
    tree: trackOplogs(world)(members[0]!),
    last: Math.max(...members.map(({ state }) => state.last)),
  }));
  return (key) =>
    oplogs
      .flatMap(({ tree, last }) => tree.listWrites(key, last))
      .filter(({ change }) => change.request !== undefined)
      .sort((one, other) => one.now - other.now)
      .map(({ at, change: { request, value } }) => ({ request, value, version: at }));
}
