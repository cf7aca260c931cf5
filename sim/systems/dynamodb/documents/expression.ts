/**
 * Parsed expressions as plain data, with names and values substituted. They represent
 * `ConditionExpression`, `UpdateExpression` and the other expressions, as well as the legacy
 * parameters. They are sent in messages and stored in logs.
 */

import type { AttributeValue } from "./document.ts";

/**
 * A document path: attribute names and list indexes, outermost first. The first element is a name.
 */
export type Path = readonly (string | number)[];

export type Operand =
  | { readonly kind: "path"; readonly path: Path }
  | { readonly kind: "value"; readonly value: AttributeValue }
  | { readonly kind: "size"; readonly of: Operand };

export type Comparator = "=" | "<>" | "<" | "<=" | ">" | ">=";

export type Condition =
  | {
      readonly kind: "compare";
      readonly comparator: Comparator;
      readonly left: Operand;
      readonly right: Operand;
    }
  | {
      readonly kind: "between";
      readonly operand: Operand;
      readonly low: Operand;
      readonly high: Operand;
    }
  | { readonly kind: "in"; readonly operand: Operand; readonly among: readonly Operand[] }
  | { readonly kind: "attribute_exists" | "attribute_not_exists"; readonly path: Path }
  | { readonly kind: "attribute_type"; readonly operand: Operand; readonly type: string }
  | {
      readonly kind: "begins_with" | "contains";
      readonly operand: Operand;
      readonly part: Operand;
    }
  | { readonly kind: "and" | "or"; readonly conditions: readonly Condition[] }
  | { readonly kind: "not"; readonly condition: Condition };

/** The right-hand side of a `SET` action. */
export type NewValue =
  | { readonly kind: "path"; readonly path: Path }
  | { readonly kind: "value"; readonly value: AttributeValue }
  | { readonly kind: "if_not_exists"; readonly path: Path; readonly otherwise: NewValue }
  | { readonly kind: "list_append" | "+" | "-"; readonly left: NewValue; readonly right: NewValue };

/** No action's path is a prefix of another's in the same update. */
export type UpdateAction =
  | { readonly kind: "set"; readonly path: Path; readonly value: NewValue }
  | { readonly kind: "remove"; readonly path: Path }
  | {
      readonly kind: "add" | "delete";
      readonly path: Path;
      readonly value: AttributeValue;
      /**
       * Set if the action came from the legacy `AttributeUpdates`, which has its own error message
       * for a type mismatch.
       */
      readonly isOlder?: true;
    };
