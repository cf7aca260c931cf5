import { server } from "../../../sim/systems/relational/server.ts";
import type { World } from "../../contracts/property.ts";

/** Maps each row to its value and commit position on every server except witnesses. */
export function describeRelationalCopies(world: World): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  const dataServers = world.instancesOf(server).filter(({ state }) => !state.isWitness);
  for (const [index, { state }] of dataServers.entries()) {
    for (const [key, { value, position }] of state.database.rows) {
      if (value === undefined) continue;
      const texts = copies.get(key) ?? dataServers.map(() => "nothing");
      copies.set(key, texts);
      texts[index] = `${value} at position ${position}`;
    }
  }
  return copies;
}
