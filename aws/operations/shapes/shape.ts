/**
 * Describes request schemas as data: the types of members and AWS's constraints on them.
 * `requests.ts` defines the schema of every operation, and `read.ts` and `constraints.ts` apply
 * them.
 */

import type { AttributeValue, Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type { DeferredValue } from "./deferred-value.ts";

/** The constraints on a member. `min` and `max` bound a number or a length. */
export interface Limits {
  readonly min?: number;
  readonly max?: number;
  /** A regular expression that must match the entire string. */
  readonly pattern?: string;
  /** Exempts the ARN of a table from the other constraints. */
  readonly acceptsTableArn?: true;
  readonly values?: readonly string[];
  /** If set, DynamoDB's message omits the value and spells the member's name as it was sent. */
  readonly isTerse?: true;
}

interface LeafShape {
  readonly kind: "string" | "boolean" | "integer" | "value" | "item";
}

interface ListOf {
  readonly kind: "list";
  readonly element: AnyShape;
}

interface MapOf {
  readonly kind: "map";
  readonly value: AnyShape;
  readonly keys?: Limits;
  /** Constraints on each value, which AWS reports as violations of the map. */
  readonly lengths?: Limits;
}

export interface Members {
  readonly kind: "members";
  /** The Java class name, which appears in error messages. */
  readonly name: string;
  readonly members: Readonly<Record<string, AnyShape>>;
  /** The entries of `members`, computed once instead of for every request. */
  readonly memberEntries: readonly { readonly name: string; readonly shape: AnyShape }[];
}

export type AnyShape = (LeafShape | ListOf | MapOf | Members) & {
  readonly limits?: Limits;
  /** Absent for an optional member. */
  readonly presence?: Presence;
};

/** With "required-by-name", AWS has a special message for a missing value. */
type Presence = "required" | "required-by-name";

/** A shape whose parsed JSON has the type `Value`. `read` exists only to carry that type. */
export type Shape<Value> = AnyShape & { readonly read?: Value };
type RequiredShape<Value> = Shape<Value> & { readonly presence: Presence };

export type ValueOf<MemberShape> = MemberShape extends { readonly read?: infer Value }
  ? Exclude<Value, undefined>
  : never;

type RequiredNames<All> = {
  [Name in keyof All]: All[Name] extends { readonly presence: Presence } ? Name : never;
}[keyof All];

export type ValuesOf<All> = {
  readonly [Name in RequiredNames<All>]: ValueOf<All[Name]>;
} & {
  readonly [Name in Exclude<keyof All, RequiredNames<All>>]?: ValueOf<All[Name]>;
};

export const text = (limits?: Limits): Shape<string> => ({
  kind: "string",
  ...optionalLimits(limits),
});
export const flag: Shape<boolean> = { kind: "boolean" };
export const integer = (limits?: Limits): Shape<number> => ({
  kind: "integer",
  ...optionalLimits(limits),
});
export const value: Shape<DeferredValue<AttributeValue>> = { kind: "value" };
export const item: Shape<DeferredValue<Document>> = { kind: "item" };

export const choice = <const Value extends string>(...values: readonly Value[]): Shape<Value> => ({
  kind: "string",
  limits: { values },
});

export const list = <Value>(element: Shape<Value>, limits?: Limits): Shape<readonly Value[]> => ({
  kind: "list",
  element,
  ...optionalLimits(limits),
});

export const map = <Value>(
  valueShape: Shape<Value>,
  constraints: { readonly limits?: Limits; readonly keys?: Limits; readonly lengths?: Limits } = {},
): Shape<Readonly<Record<string, Value>>> => ({ kind: "map", value: valueShape, ...constraints });

export const members = <const All extends Readonly<Record<string, AnyShape>>>(
  name: string,
  memberShapes: All,
): Members & { readonly read?: ValuesOf<All> } => ({
  kind: "members",
  name,
  members: memberShapes,
  memberEntries: Object.entries(memberShapes).map(([name, shape]) => ({ name, shape })),
});

export const required = <Value>(shape: Shape<Value>): RequiredShape<Value> => ({
  ...shape,
  presence: "required",
});

export const requiredByName = <Value>(shape: Shape<Value>): RequiredShape<Value> => ({
  ...shape,
  presence: "required-by-name",
});

const optionalLimits = (limits: Limits | undefined) => (limits === undefined ? {} : { limits });
