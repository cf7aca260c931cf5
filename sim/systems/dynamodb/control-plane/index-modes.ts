/**
 * A GSI must have its table's capacity mode, or CreateTable fails (API reference,
 * GlobalSecondaryIndex). The simulator runs such tables as specified and prints a warning.
 */

import { isGlobal, type TableSpec } from "../tables.ts";

/** Returns the warnings for the user. The list is empty if DynamoDB would accept these tables. */
export const listIndexModeWarnings = (tables: readonly TableSpec[]): readonly string[] =>
  tables.flatMap(({ name: table, capacity: { mode }, indexes = [] }) =>
    indexes.filter(isGlobal).flatMap(({ name, capacity }) => {
      if ((capacity?.mode ?? "on-demand") === mode) return [];
      const mismatch =
        mode === "on-demand"
          ? "this GSI is provisioned while its table is on-demand"
          : `its table is provisioned while this GSI ${capacity === undefined ? "specifies no capacity and so runs" : "is"} on-demand`;
      return [
        `DynamoDB would reject index ${name} of table ${table}: a GSI must use its table's capacity mode, but ${mismatch}.`,
      ];
    }),
  );
