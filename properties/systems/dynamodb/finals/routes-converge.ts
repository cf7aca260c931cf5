import { describeRange } from "../../../../sim/parts/items/key-range.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { metadataServer } from "../../../../sim/systems/dynamodb/request-path/metadata-service.ts";
import { listTableRoutes } from "../../../../sim/systems/dynamodb/request-path/route-cache.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listFleetGroups } from "../groups/fleet-groups.ts";

/**
 * Checks that the partition maps have caught up with all partition splits, replica moves and
 * failures.
 */
export const routesConverge = defineFinalCheck({
  name: "routes-converge",
  label: "routes converge",
  aspect: "other",
  violation: "metadata servers kept wrong routes",
  statement:
    "At the end of the run, every metadata server has the correct key range for every partition.",
  source: "ATC '22, §6.6 (storage nodes are the authority; changes reach all metadata servers)",

  check(world) {
    const servers = world.instancesOf(metadataServer);
    const allGroups = listFleetGroups(world);
    const actualRanges = new Map(allGroups.map(({ partition, range }) => [partition, range]));
    let checked = 0;
    for (const { address, state, zone } of servers) {
      // Each Region of a global table has its own metadata servers, so only this Region's tables
      // are checked. A Regional table's name starts with "<region>:".
      const groups = allGroups.filter(
        ({ table }) => !table.includes(":") || zone.startsWith(`${table.split(":")[0]}-`),
      );
      const tables = [...new Set(groups.map(({ table }) => table))];
      checked += groups.length;
      const routes = tables.flatMap((table) => listTableRoutes(state.routes, table));
      for (const { id, range } of routes) {
        const actual = actualRanges.get(id);
        if (actual?.from === range.from && actual.to === range.to) continue;
        const actualText = actual === undefined ? "nothing" : describeRange(actual);
        const reason = `${address} maps partition ${id} to ${describeRange(range)}, but the partition holds ${actualText}`;
        return { verdict: "broken", checked: servers.length, reason };
      }
      if (routes.length !== groups.length) {
        const reason = `${address} has routes for ${counted(routes.length, "partition")}, expected ${groups.length}`;
        return { verdict: "broken", checked: servers.length, reason };
      }
    }
    const reason = `the routes of ${counted(allGroups.length, "partition")} are correct on ${counted(servers.length, "metadata server")}`;
    return { verdict: checked === 0 ? "unknown" : "holds", checked, reason };
  },
});
