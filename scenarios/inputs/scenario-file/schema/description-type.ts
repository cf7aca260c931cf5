/** The type of a scenario file's data, derived from its schema and from the records of its options. */

import type { MetricName, TimeMetricName } from "../../../../properties/metrics/metric-records.ts";
import type { FaultKindName, faultKinds } from "../../../../sim/faults/kinds.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { SystemName } from "../../../systems/databases.ts";
import type { MetricBounds } from "../expect/metric-within.ts";
import type { CheckName } from "./check-name.ts";
import type { expectSchema } from "./expect-schema.ts";
import type { scenarioFileSchema } from "./schema.ts";
import type { capacityChangeSchema, indexSchema, inlineTableSchema } from "./table-schema.ts";
import type { zoneSchema } from "./topology-schema.ts";
import type { tenantSchema, workloadSchema } from "./workload-schema.ts";

/** An object with the keys of a scenario file, which docs/scenario-files.md describes. */
export type ScenarioDescription = Omit<
  SchemaValue<typeof scenarioFileSchema>,
  "faults" | "table" | "workload"
> & {
  readonly table?: string | TableDescription | undefined;
  readonly workload?: WorkloadDescription | undefined;
  readonly faults?: readonly (TimelineEntry | FaultSpec)[] | undefined;
} & ({ readonly systems: unknown } | { readonly cases: unknown });

// `Omit` makes compiler errors show these two names instead of every key.

/** The `table` of a scenario description, unless it is the path of a file. */
export type TableDescription = Omit<SchemaValue<typeof inlineTableSchema>, never>;

/** The `workload` of a scenario description. */
export type WorkloadDescription = Omit<SchemaValue<typeof workloadSchema>, never>;

/** The `expect` of a scenario description, or of one of its systems or cases. */
export type ExpectDescription = SchemaNames["#/definitions/expect"];

/** Finds a literal that is not `Known`. Any wider string is checked only at run time. */
// biome-ignore format: one case per line
export type Spelling<Given, Known> =
  Given extends string
    ? Record<never, never> extends Record<Given, true> ? "valid"
    : Lowercase<Given> extends Known ? "valid"
    : "misspelled"
  : Given extends readonly (infer Each)[] ? "misspelled" extends Spelling<Each, Known> ? "misspelled" : "valid"
  : Given extends { system: infer Name } ? Spelling<Name, Known>
  : "valid";

/**
 * Accepts only `Known` names if `Given` has a misspelled one. The first member lets TypeScript infer
 * `Given`. The second is a lookup, which unlike a conditional type accepts a caller's type parameter.
 */
export type KnownNames<Given, Known> =
  | (Given extends never ? Given : never)
  | { valid: unknown; misspelled: Known | readonly Known[] }[Spelling<Given, Known>];

/** Checks the literal names in a description's own `systems` and `expect.holds`. */
export interface CheckedNames<Systems, Checks> {
  readonly systems?: KnownNames<Systems, SystemName | `${SystemName}:${string}`>;
  readonly expect?:
    | (Omit<ExpectDescription, "holds"> & { readonly holds?: KnownNames<Checks, CheckName> })
    | undefined;
}

/** An entry of `faults`, such as `{ at: "10s", crash: "leader", for: "5s" }`. */
export type TimelineEntry = {
  readonly [Key in FaultKindName | FaultAlias | FaultFieldName | "heal"]?: unknown;
} & {
  readonly at: string | 0;
  readonly for?: string | undefined;
  readonly until?: string | undefined;
  readonly disabled?: boolean | undefined;
  readonly "update-table"?: "on-demand" | SchemaValue<typeof capacityChangeSchema>;
  readonly "drain-node"?: string;
  readonly join?: string | readonly string[];
  readonly remove?: string | readonly string[];
  readonly streaming?: boolean;
  readonly every?: string;
  readonly "switch-region"?: string;
  readonly "add-index"?: SchemaValue<typeof indexSchema>;
};

export type FaultAlias =
  | "power-loss"
  | "outage"
  | "partition"
  | "isolate"
  | "stepdown"
  | "switchover";

export type FaultFieldName = {
  [Kind in FaultKindName]: Exclude<keyof (typeof faultKinds)[Kind]["fields"], "from">;
}[FaultKindName];

/** An entry of `expect.metrics`. */
export type ExpectedBounds<Value> = (
  | MetricBounds<Value>
  | { readonly relativeTo: string; readonly min?: number; readonly max?: number }
) & { readonly because?: string; readonly source?: string; readonly violated?: string };

export interface SchemaNames {
  string: string;
  number: number;
  integer: number;
  boolean: boolean;
  "#/definitions/zone": SchemaValue<typeof zoneSchema>;
  "#/definitions/index": SchemaValue<typeof indexSchema>;
  "#/definitions/tenant": SchemaValue<typeof tenantSchema>;
  "#/definitions/expect": Omit<SchemaValue<typeof expectSchema>, "metrics"> & {
    readonly metrics?: {
      readonly [Name in MetricName | `${string}.${MetricName}`]?:
        | ExpectedBounds<Name extends TimeMetricName ? never : number>
        | readonly ExpectedBounds<Name extends TimeMetricName ? never : number>[];
    };
  };
}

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
