/** Names the zones and Regions that a fault affected, for the findings of checks and for outcomes. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { toDisplayName } from "../results/display-names.ts";
import type { SideFacts } from "../results/table-facts.ts";
import type { ZoneFacts } from "../results/zone-facts.ts";

type Clients = Pick<ZoneFacts, "zone" | "region" | "access" | "share">;

export const getZoneName = ({ zone, region = "" }: Pick<Clients, "zone" | "region">): string =>
  toDisplayName(zone, { [region]: true });

/**
 * Returns an empty text if none of the zones was unavailable.
 *
 * @param usual the zones in the run without faults. A repair cannot end what they have too.
 */
export function describeUnavailableZones(
  zones: readonly Clients[],
  all = zones,
  usual: readonly Clients[] = [],
): string {
  const describeEnd = (subset: readonly Clients[]) =>
    subset.every(({ zone, access, share }) =>
      usual.some(
        (each) =>
          each.zone === zone &&
          each.access === access &&
          each.share &&
          (share! < 1 || each.share === 1),
      ),
    )
      ? ""
      : " until the fault ends";
  const whole = zones.filter(({ share }) => share === 1);
  const partial = zones.filter(({ share = 1 }) => share < 1);
  const percent = partial.reduce((sum, { share }) => sum + 100 * share!, 0) / partial.length;
  return [
    whole.length > 0 && `unavailable${nameClients(whole, all)}${describeEnd(whole)}`,
    partial.length > 0 &&
      `${Math.ceil(percent)}\u00a0% of requests not served${nameClients(partial, all)}${describeEnd(partial)}`,
  ]
    .filter(Boolean)
    .join("; ");
}

/** Returns a suffix such as " in zone a", which is empty for all clients. */
export function nameZones(subset: readonly Clients[], all: readonly Clients[]): string {
  const others = all.filter((each) => !subset.includes(each));
  const names = subset.map(({ zone, region }) =>
    region && others.every((each) => each.region !== region)
      ? region
      : `zone ${getZoneName({ zone, region })}`,
  );
  return others.length === 0 ? "" : ` in ${[...new Set(names)].join(", ")}`;
}

/** Returns a suffix such as " for writes in east", which is empty for all requests of all clients. */
export function nameClients(subset: readonly Clients[], all: readonly Clients[]): string {
  const places = [...groupBy(subset, ({ access }) => access)].map(([access, own]) => ({
    access,
    text: nameZones(
      own,
      all.filter((each) => each.access === access),
    ),
  }));
  places.sort((one, other) => other.text.length - one.text.length);
  const isForBoth = places.length === 2 && places[0]!.text === places[1]!.text;
  if (isForBoth) return places[0]!.text;
  const names = places.map(
    ({ access, text }) => `${places.length > 1 && !text ? "all " : ""}${access}s${text}`,
  );
  return ` for ${names.join(" and ")}`;
}

export const describePlaces = ({ kind, names }: SideFacts["places"]): string =>
  `${kind === "region" ? "" : `zone${names.length > 1 ? "s" : ""} `}${joinWithAnd(names.map(formatZone))}`;

/** The model writes the zones of "us-east-1" as "us_east_1-a". */
const formatZone = (zone: string): string =>
  zone.replace(/^\w+_\d(?=-)/, (region) => region.replaceAll("_", "-"));
