import { countOtherBilledRegions } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";

/**
 * Returns a name for each billed replica of a table. A strongly consistent global table
 * (`table.strong`) is modeled as one table with several replicas, which are named "T", "T@2" and so
 * on. Any other global table is a separate table in each Region, so it has only its own name.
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
