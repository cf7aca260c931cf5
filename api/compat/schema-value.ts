import type { SchemaTypes } from "../../scenarios/scenario-file/schema/schema-types.generated.ts";

/** @deprecated Use the parts of `ScenarioDescription`. */
export interface SchemaNames {
  string: string;
  number: number;
  integer: number;
  boolean: boolean;
  "#/definitions/zone": SchemaTypes["zone"];
  "#/definitions/index": SchemaTypes["index"];
  "#/definitions/tenant": SchemaTypes["tenant"];
  "#/definitions/expect": SchemaTypes["expect"];
}

/** @deprecated Use the parts of `ScenarioDescription`. */
// biome-ignore format: one case per line
export type SchemaValue<Schema> =
  Schema extends { properties: infer Keys } ? { readonly [Key in keyof Keys]?: SchemaValue<Keys[Key]> | undefined }
  : Schema extends { anyOf: readonly (infer Each)[] } ? SchemaValue<Each>
  : Schema extends { enum: readonly (infer Each)[] } ? Each
  : Schema extends { items: infer Item } ? readonly SchemaValue<Item>[]
  : Schema extends { additionalProperties: infer Value } ? Readonly<Record<string, SchemaValue<Value>>>
  : Schema extends { allOf: unknown } ? Readonly<Record<string, string | number | boolean | undefined>>
  : Schema extends { type: infer Name } | { $ref: infer Name } ? Name extends keyof SchemaNames ? SchemaNames[Name] : unknown
  : Schema extends { option?: { choices: readonly (infer Choice)[] } } ? Choice
  : Schema extends { option?: { parts: string } } ? string | number | readonly (string | number)[] | Readonly<Record<string, string | number | boolean>>
  : Schema extends { option?: { value: "time" } } ? string
  : Schema extends { option?: { value: string } } ? string | number
  : boolean;
