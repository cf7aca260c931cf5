/**
 * The maximum number of indexes per table (developer guide, ServiceQuotas). CreateTable rejects
 * more, but the simulator runs them with a warning.
 */

import { isGlobal, type TableSpec } from "../tables.ts";

const maxIndexes = { global: 20, local: 5 } as const;

/** Returns the warnings for the user. The list is empty if DynamoDB would accept these tables. */
export const listIndexQuotaWarnings = (tables: readonly TableSpec[]): readonly string[] =>
  tables.flatMap(({ name, indexes = [] }) =>
    (["global", "local"] as const).flatMap((kind) => {
      const count = indexes.filter((index) => isGlobal(index) === (kind === "global")).length;
      if (count <= maxIndexes[kind]) return [];
      return [
        `DynamoDB would reject table ${name}: a table can have at most ${maxIndexes[kind]} ${kind} secondary indexes, but this one has ${count}.`,
      ];
    }),
  );
