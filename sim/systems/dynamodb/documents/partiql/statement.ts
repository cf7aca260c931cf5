/**
 * Syntax tree of PartiQL statements. It shares its condition, action and path types with DynamoDB
 * expressions.
 */

import type { Document } from "../document.ts";
import type { Condition, Path, UpdateAction } from "../expression.ts";

export type Statement = Select | Insert | Update | Delete | Exists;

/** `SELECT paths FROM "table"."index" WHERE where ORDER BY order`. */
export interface Select {
  readonly kind: "select";
  readonly table: string;
  readonly index: string | undefined;
  /** Undefined selects all attributes. */
  readonly paths: readonly Path[] | undefined;
  readonly where: Condition | undefined;
  readonly order: readonly Order[];
}

export interface Order {
  readonly attribute: string;
  readonly isDescending: boolean;
}

/** `INSERT INTO "table" VALUE item`. Fails if an item with the same key exists. */
export interface Insert {
  readonly kind: "insert";
  readonly table: string;
  readonly item: Document;
}

/** `UPDATE "table" SET … REMOVE … WHERE where RETURNING …`. The item must exist. */
export interface Update {
  readonly kind: "update";
  readonly table: string;
  readonly actions: readonly UpdateAction[];
  readonly where: Condition | undefined;
  readonly returning: Returning | undefined;
}

/** `DELETE FROM "table" WHERE where RETURNING ALL OLD *`. */
export interface Delete {
  readonly kind: "delete";
  readonly table: string;
  readonly where: Condition | undefined;
  readonly returning: Returning | undefined;
}

/** `EXISTS(SELECT …)`, a condition check that is only allowed in transactions. */
export interface Exists {
  readonly kind: "exists";
  readonly select: Select;
}

export type Returning = "ALL OLD" | "ALL NEW" | "MODIFIED OLD" | "MODIFIED NEW";
