/**
 * A PartiQL statement that is converted to a change of one item: INSERT, UPDATE, DELETE or EXISTS.
 */

import type { Condition } from "../../../sim/systems/dynamodb/documents/expression.ts";
import type {
  Exists,
  Select,
  Statement,
} from "../../../sim/systems/dynamodb/documents/partiql/statement.ts";
import {
  extractItemKey,
  planStatementWrite,
} from "../../../sim/systems/dynamodb/documents/partiql/statement-requests.ts";
import { type ItemLocation, locateItem, locateKey } from "../items/keys.ts";
import { checkActions } from "../items/update-item.ts";
import { splitKeySchema } from "../reading/schema.ts";
import type { Table } from "../tables/table.ts";
import type { LocatedChange } from "../transactions/write-transaction.ts";

export type WriteStatement = Exclude<Statement, Select>;

export const getStatementTable = (statement: Statement): string =>
  statement.kind === "exists" ? statement.select.table : statement.table;

export function locateWrite(table: Table, statement: WriteStatement): LocatedChange {
  if (statement.kind === "exists") return locateExistsCheck(table, statement);
  const { key, change } = planStatementWrite(statement, splitKeySchema(table.keys));
  if (statement.kind === "insert") {
    return { place: locateItem(table, statement.item), item: statement.item, change };
  }
  const location = locateKey(table, key);
  if (statement.kind === "update") checkActions(table, statement.actions);
  return { place: location, item: key, change };
}

function locateExistsCheck(table: Table, { select }: Exists): LocatedChange {
  const { key, others } = extractItemKey(select.where, listKeyNames(table));
  const itemExists: Condition = { kind: "attribute_exists", path: [listKeyNames(table)[0]!] };
  const condition: Condition = { kind: "and", conditions: [itemExists, ...others] };
  return {
    place: locateKey(table, key),
    item: key,
    change: { condition, write: { kind: "check" } },
  };
}

/** Locates the item of a SELECT that specifies a complete primary key. */
export const locateSelectedItem = (table: Table, { where }: Select): ItemLocation =>
  locateKey(table, extractItemKey(where, listKeyNames(table)).key);

const listKeyNames = ({ keys }: Table): string[] => keys.map(({ AttributeName }) => AttributeName);
