import { countOtherBilledRegions } from "../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";

/**
 * Returns a name for each billed replica of a table. A strongly consistent global table is modeled
 * as one table with several replicas. Any other global table is a separate table in each Region.
 */
export const listBilledReplicas = (table: TableSpec): readonly string[] => [
  table.name,
  ...(table.strong === undefined
    ? []
    : Array.from(
        { length: countOtherBilledRegions(table) },
        (_, other) => `${table.name}@${other + 2}`,
      )),
];
