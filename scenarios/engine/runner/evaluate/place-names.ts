/** Names the machines and zones of a fault for a reader. */

import { type DisplayNames, toDisplayName } from "../../../../properties/results/display-names.ts";
import { joinWithAnd, type NamePlaces } from "../../../../sim/faults/fault-formatting.ts";
import {
  otherZonesNames,
  parseRoleName,
  zoneRoleNames,
} from "../../../../sim/faults/role-names.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Topology } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { NamedPlaces } from "../prepare/role-finder.ts";

/** Titles such as "the leader", by machine name. */
export type MachineTitles = ReadonlyMap<string, string>;

interface PlaceContext {
  readonly zones: ReadonlySet<string>;
  readonly regions: Topology["regions"];
  /** The places that the fault named by role or by group. */
  readonly targets: readonly NamedPlaces[];
  /** The status of each machine when the fault began. */
  readonly titles: MachineTitles | undefined;
}

export function listDisplayNames({ regions, deployment, placements }: Assembled): {
  readonly displayNames?: DisplayNames;
} {
  if (regions === undefined) return {};
  const entries = [
    ...deployment.machines.flatMap(({ name, zone }) => [name, zone]),
    ...placements.map(({ address }) => address),
  ]
    .map((id) => [id, toDisplayName(id, regions)])
    .filter(([id, name]) => id !== name);
  return entries.length === 0 ? {} : { displayNames: Object.fromEntries(entries) };
}

/** A longer list of machines is replaced by its length. */
const maxNamedMachines = 3;

export function createPlaceNamer(context: PlaceContext): NamePlaces {
  const listParts = (places: readonly string[]) => {
    const regions = Object.entries(context.regions ?? {}).filter(([, zones]) =>
      zones.every((zone) => places.includes(zone)),
    );
    const groups = context.targets.filter(
      (group) =>
        group.title !== undefined &&
        group.places.length > 1 &&
        group.places.every((place) => places.includes(place)),
    );
    const covered = [...regions.flatMap(([, zones]) => zones), ...groups.flatMap((g) => g.places)];
    const rest = places.filter((place) => !covered.includes(place));
    return {
      groups: groups.map(({ title }) => title!),
      machines: rest.filter((place) => !context.zones.has(place)),
      zones: rest.filter((place) => context.zones.has(place)),
      regions: regions.map(([name]) => name),
    };
  };
  const name = (...places: readonly string[]): string => {
    const { groups, machines, zones, regions } = listParts(places);
    return joinWithAnd([
      ...groups,
      ...nameMachines(machines, context),
      ...nameAll(
        "zone",
        zones.map((zone) => toDisplayName(zone, context.regions)),
      ),
      ...nameAll("Region", regions),
    ]);
  };
  const count = (places: readonly string[]) => Object.values(listParts(places)).flat().length;
  const isZoneOrRegion = (place: string) =>
    context.zones.has(place) || place in (context.regions ?? {}) || zoneRoleNames.includes(place);
  const isIsolated = (side: readonly string[], rest: readonly string[]) =>
    !side.some(isZoneOrRegion) &&
    (rest.some((place) => otherZonesNames.includes(place)) ||
      [...context.zones].every((zone) => rest.includes(zone)));
  return Object.assign(name, { count, isIsolated });
}

const nameAll = (noun: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${noun}${names.length > 1 ? "s" : ""} ${joinWithAnd(names)}`];

/** Only a single machine gets its title. A list of titles would blur where a side of a fault ends. */
function nameMachines(
  machines: readonly string[],
  { targets, titles, regions }: PlaceContext,
): readonly string[] {
  const [first = ""] = machines;
  const title =
    targets.find(({ places, title }) => title && places.length === 1 && places[0] === first)
      ?.title ?? titles?.get(first);
  if (machines.length === 1 && title !== undefined)
    return [`${title} (${toDisplayName(first, regions)})`];
  const names = machines.map((machine) => nameRole(machine) ?? toDisplayName(machine, regions));
  return names.length > maxNamedMachines
    ? [`${names[0]} with ${counted(names.length - 1, "other machine")}`]
    : names;
}

const roleTitles = new Map([
  ["leader", "the leader"],
  ["primary", "the primary"],
  ["leader-zone", "the leader's zone"],
  ["leader-region", "the leader's Region"],
  ["index-leader", "the index's leader"],
  ["index-leaders", "every leader of the index"],
  ["other-zones", "the other zones"],
  ["other-regions", "the other Regions"],
  ["others", "the other zones"],
]);

/** The faults that a comparison shares between its systems still refer to roles. */
function nameRole(name: string): string | undefined {
  const role = parseRoleName(name);
  if (role?.kind === "leader" && role.key !== undefined) return `the leader of ${role.key}`;
  if (role !== undefined && "index" in role)
    return `${role.kind === "index-leader" ? "the" : "every"} leader of index ${role.index}`;
  return roleTitles.get(name);
}
