/** Converts the model's names of tables, GSIs and Regions to the names that users know. */

import type { ResourceName } from "../../results/table-facts.ts";

/** The model writes "us-east-1" as "us_east_1", because a zone's Region ends at its first hyphen. */
export const formatRegion = (region: string): string => region.replaceAll("_", "-");

/** Parses "orders", "orders/by-day" or "eu_west_1:orders/by-day". */
export function parseResourceName(resource: string): ResourceName {
  const [, region, table = "", index] = /^(?:([^:/]+):)?([^/]*)(?:\/(.*))?$/s.exec(resource) ?? [];
  return {
    kind: index === undefined ? "table" : "gsi",
    name: index ?? table,
    ...(region !== undefined && { region: formatRegion(region) }),
  };
}
