import { recordsBetween } from "../../sim/parts/replicated-log.ts";
import { server } from "../../sim/systems/relational/server.ts";
import type { LoggedWrite } from "../linearizability/logged-order.ts";
import type { World } from "../property.ts";
import { placeOf } from "./places.ts";

/** By row: its writes in the newest log of any server. */
export function readFinalLog(world: World): (key: string) => readonly LoggedWrite[] {
  const [newest = []] = world
    .playing(server)
    .map(({ state: { wal } }) => recordsBetween(wal.log, 1, wal.log.last))
    .filter(({ length }) => length > 0)
    .sort((one, other) => placeOf(other.at(-1)!) - placeOf(one.at(-1)!));
  const writes = new Map<string, LoggedWrite[]>();
  for (const record of newest) {
    for (const { key, value } of record.changes) {
      if (!writes.has(key)) writes.set(key, []);
      writes.get(key)!.push({ request: record.request, version: placeOf(record), value });
    }
  }
  return (key) => writes.get(key) ?? [];
}
