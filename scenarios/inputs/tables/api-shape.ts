/** Parses a table definition in the format of the DynamoDB API. */

import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
} from "../../engine/described-table.ts";
import { asObject, asObjectArray, InputError, isObject, type JsonObject } from "../parsing.ts";
import { selectCapacityFlags, type TableOverrides } from "../workload/table-overrides.ts";
import {
  asNonEmptyString,
  parseName,
  parseRecovery,
  parseRegions,
  parseStreamView,
  parseTableClass,
  parseTtlAttribute,
} from "./api-features.ts";
import { apiFields } from "./api-fields.ts";
import { applyScalingRules, describeUnmatchedRule } from "./auto-scaling.ts";
import { parseConsumers } from "./event-sources/consumers.ts";
import { auditFields, noteIgnoredField } from "./field-audit.ts";
import { classifyMissing } from "./missing-values.ts";
import { type AddNote, type Note, noImpact, noteAssumed, toNoteFields } from "./notes.ts";
import {
  isUnresolved,
  quote,
  rejectUnset,
  type ScalingRule,
  type TableResource,
  toPlaceholderText,
} from "./table-resource.ts";

/** What the parsers of one table's parts share. */
interface TableContext {
  readonly mode: Mode;
  /** Names the input and the table in error messages. */
  readonly label: string;
  readonly itemCount: number | undefined;
  readonly scaling: readonly ScalingRule[];
  readonly unset: TableResource["unset"];
  readonly overrides: TableOverrides;
  readonly note: AddNote;
}

/**
 * Validates a table definition and converts it to a table description.
 *
 * @param overrides the flags that will be applied, which supply numbers that the file does not resolve
 * @throws InputError that names the invalid or missing field
 */
export function parseTableDefinition(
  resource: TableResource,
  inputName: string,
  overrides: TableOverrides = {},
): DescribedTable {
  const { shape, scaling = [], unset } = resource;
  const name = sanitizeName(shape.TableName) ?? "my-table";
  const label = `${inputName}, ${name}`;
  const notes = [...(resource.notes ?? []), ...auditFields(shape, apiFields)];
  const note: AddNote = (each) => notes.push(each);
  const keys = parseKeySchema(shape.KeySchema);
  if (keys.partitionKey === undefined) {
    if (shape.GlobalTableSourceArn !== undefined) {
      throw new InputError(
        `${label}: the table is a replica of a table in another account (GlobalTableSourceArn), which defines its keys and indexes: expected the template of that table, or the output of \`aws dynamodb describe-table\` for either`,
      );
    }
    rejectUnset(`${label}: the partition key`, unset, "key");
    const types = quote(asObjectArray(shape.KeySchema).map(({ KeyType }) => KeyType));
    throw new InputError(
      `${label}: the table has no partition key: expected a KeySchema with a HASH key, found the key types ${types}`,
    );
  }
  const itemCount = parseOptionalNumber(shape, "ItemCount", label);
  const context = {
    mode: parseBillingMode(shape, note),
    label,
    itemCount,
    scaling,
    unset,
    overrides,
    note,
  };
  const ownRules = scaling.filter(({ index }) => index === undefined);
  const capacity = parseCapacity(shape, ownRules, undefined, context);
  const indexes = parseIndexes(shape, context);
  const isWarmed = [{ capacity }, ...indexes].some(
    (each) => each.capacity?.warmRead ?? each.capacity?.warmWrite,
  );
  const bytes = parseOptionalNumber(shape, "TableSizeBytes", label);
  const stream = parseStreamView(shape.StreamSpecification, note);
  const expiry = parseTtlAttribute(shape.TimeToLiveSpecification);
  if (shape.TableStatus !== undefined && context.mode === "provisioned") {
    note(
      noteAssumed(
        "auto scaling",
        "describe-table does not show auto scaling, so fixed capacity is assumed.",
        "--wcu MIN..MAX, --rcu MIN..MAX",
      ),
    );
  }
  const regions = parseRegions(shape);
  const consumers = parseConsumers(resource, { ...regions, ...(stream && { stream }) }, note);
  return {
    name,
    partitionKey: keys.partitionKey,
    ...(keys.sortKey === undefined ? {} : { sortKey: keys.sortKey }),
    capacity,
    indexes,
    ...(bytes === undefined ? {} : { bytes }),
    ...(itemCount ? { itemCount } : {}),
    ...parseTableClass(shape, label),
    ...(stream === undefined ? {} : { stream }),
    ...consumers,
    ...(expiry === undefined ? {} : { expiry }),
    ...regions,
    ...parseRecovery(shape),
    ...(isWarmed && !(shape.TableStatus ?? shape.TableArn) && { requestsPrewarming: true }),
    ...toNoteFields(notes.map((each) => classifyMissing(nameIndex(each, indexes)))),
  };
}

function nameIndex(note: Note, indexes: readonly DescribedIndex[]): Note {
  const index = indexes.find(({ name }) => name === sanitizeName(note.index));
  return index && note.missing ? { ...note, indexes: [index.name] } : note;
}

/**
 * Converts a value to a name that AWS allows. Unresolved template variables, as in
 * "${Stage}-orders", are removed.
 */
export function sanitizeName(value: unknown): string | undefined {
  const filled = asNonEmptyString(value)?.replaceAll(/\$\{[^}]*(?:\}|$)/g, "");
  return asNonEmptyString(
    filled?.replaceAll(/[^\w.-]+/g, "-").replaceAll(/^[-.]+|(?<![-.])[-.]+$/g, ""),
  );
}

/** Also accepts numeric strings, which templates may use. */
function parseOptionalNumber(object: JsonObject, name: string, label: string): number | undefined {
  const value = object[name];
  if (value === undefined || value === null) return undefined;
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  const min = name.startsWith("Max") ? -1 : 0;
  if (typeof number === "number" && Number.isFinite(number) && number >= min) return number;
  const source = String(value).includes("${var.")
    ? "a variable with a default or a value in terraform.tfvars"
    : "a parameter with a default";
  const [, variable] = /\$\{env:(\w+)/.exec(String(value)) ?? [];
  const keys = asObject(value)["Fn::FindInMap"];
  const remedy = variable
    ? `--parameter ${variable}=VALUE sets it`
    : Array.isArray(keys) && !keys.some(isUnresolved)
      ? "Mappings has no such entry"
      : "--parameter NAME=VALUE sets AWS::Region or one that the file declares";
  const hint = isUnresolved(value) ? ` (${remedy})` : "";
  throw new InputError(
    `${label}: invalid ${name} ${quote(value)}: expected a number, or ${source}${hint}`,
  );
}

function parseKeySchema(schema: unknown): { partitionKey?: string; sortKey?: string } {
  // An index key may consist of several attributes of each key type.
  const joinKeyNames = (type: string): string | undefined =>
    asObjectArray(schema)
      .filter(({ KeyType }) => KeyType === type)
      .map(({ AttributeName }) => parseName(AttributeName))
      .join("+") || undefined;
  const [partitionKey, sortKey] = [joinKeyNames("HASH"), joinKeyNames("RANGE")];
  return { ...(partitionKey && { partitionKey }), ...(sortKey && { sortKey }) };
}

type Mode = DescribedCapacity["mode"];

/** The API's default is PROVISIONED, but a table without provisioned throughput is on demand. */
function parseBillingMode(shape: JsonObject, note: AddNote): Mode {
  const billingMode = shape.BillingMode ?? asObject(shape.BillingModeSummary).BillingMode;
  if (billingMode !== undefined && !isUnresolved(billingMode)) {
    return billingMode === "PAY_PER_REQUEST" ? "on-demand" : "provisioned";
  }
  if (hasUnits(shape.ProvisionedThroughput)) return "provisioned";
  if (billingMode === undefined) {
    note(
      noteAssumed(
        "BillingMode",
        "The table has no billing mode and no capacity, so on-demand mode is assumed.",
        "--wcu, --rcu",
      ),
    );
  }
  return "on-demand";
}

/** Whether any capacity is set. The API reports 0 units for on-demand mode and -1 for no maximum. */
const hasUnits = (throughput: unknown): boolean =>
  Object.entries(asObject(throughput)).some(
    ([name, units]) => name.endsWith("Units") && units && !(Number(units) <= 0),
  );

/** Parses the capacity of the table, or of the GSI that `index` names. */
function parseCapacity(
  shape: JsonObject,
  rules: readonly ScalingRule[],
  index: string | undefined,
  { mode, label: table, unset, overrides, note }: TableContext,
): DescribedCapacity {
  const label = index === undefined ? table : `${table}, ${index}`;
  const unusedField = mode === "provisioned" ? "OnDemandThroughput" : "ProvisionedThroughput";
  if (hasUnits(shape[unusedField])) {
    note(
      noteIgnoredField(unusedField, {
        reason: `the table is in ${mode} mode`,
        impact: noImpact,
        flags: "--on-demand, --wcu",
      }),
    );
  }
  const { onDemand, maxWcu, maxRcu, wcu, rcu } = overrides;
  const flags = selectCapacityFlags(overrides, index);
  const parseUnless = (isReplaced: unknown, object: JsonObject, name: string) =>
    isReplaced && isUnresolved(object[name]) ? undefined : parseOptionalNumber(object, name, label);
  const warm = asObject(shape.WarmThroughput);
  const limits: Record<string, number | undefined> = {
    warmRead: parseUnless(flags.warmRead, warm, "ReadUnitsPerSecond"),
    warmWrite: parseUnless(flags.warmWrite, warm, "WriteUnitsPerSecond"),
  };
  if (mode === "provisioned") {
    const provisioned = asObject(shape.ProvisionedThroughput);
    const hasValue = (units: unknown, kind: string): boolean =>
      units ? !isUnresolved(units) : rules.some((rule) => rule.kind === kind);
    const { ReadCapacityUnits: read, WriteCapacityUnits: write } = provisioned;
    const isSwitched = onDemand || (maxWcu ?? maxRcu) !== undefined;
    for (const [kind, units, name] of [
      ["read", read, "ReadCapacityUnits"],
      ["write", write, "WriteCapacityUnits"],
    ] as const) {
      // Any capacity will do for a table that a flag switches to on-demand mode.
      const replacement = hasValue(units, kind) ? undefined : isSwitched ? 1 : flags[kind];
      if (!hasValue(units, kind) && replacement === undefined)
        rejectUnset(`${label}: the provisioned capacity`, unset, "capacity");
      limits[kind] = replacement ?? parseOptionalNumber(provisioned, name, label);
    }
    for (const { kind, min } of rules) limits[kind] ||= Number(min);
    if (!(limits.read! >= 1 && limits.write! >= 1)) {
      throw new InputError(
        `${label}: provisioned capacity is missing: expected ReadCapacityUnits and WriteCapacityUnits of at least 1`,
      );
    }
  } else {
    const maxThroughput = asObject(shape.OnDemandThroughput);
    const isRemoved = onDemand || wcu || rcu;
    limits.maxRead = parseUnless(isRemoved || flags.maxRead, maxThroughput, "MaxReadRequestUnits");
    limits.maxWrite = parseUnless(
      isRemoved || flags.maxWrite,
      maxThroughput,
      "MaxWriteRequestUnits",
    );
  }
  // Drop the values that are absent or not positive. The API uses -1 for no maximum.
  const known = Object.entries(limits).filter(([, units]) => units !== undefined && units > 0);
  return applyScalingRules({ mode, ...Object.fromEntries(known) }, rules, index, note);
}

function parseIndexes(shape: JsonObject, context: TableContext): readonly DescribedIndex[] {
  const readList = (field: string) => {
    const list = shape[field];
    if (!isObject(list) || isUnresolved(list)) return asObjectArray(list);
    throw new InputError(`${context.label}: invalid ${field}: expected a list of indexes`);
  };
  const globals = readList("GlobalSecondaryIndexes");
  const locals = readList("LocalSecondaryIndexes");
  for (const rule of context.scaling) {
    if (rule.index !== undefined && !globals.some((each) => hasName(each, rule.index)))
      context.note(describeUnmatchedRule(rule, globals));
  }
  return [
    ...globals.map((index, position) => parseIndex(index, "global", position, context)),
    ...locals.map((index, position) =>
      parseIndex(index, "local", globals.length + position, context),
    ),
  ];
}

const hasName = ({ IndexName }: JsonObject, name: unknown): boolean =>
  name !== undefined && toPlaceholderText(IndexName) === toPlaceholderText(name);

/** A GSI has the same capacity mode as its table. */
function parseIndex(
  index: JsonObject,
  kind: DescribedIndex["kind"],
  position: number,
  context: TableContext,
): DescribedIndex {
  const name = sanitizeName(index.IndexName) ?? `index-${position + 1}`;
  const label = `${context.label}, ${name}`;
  const { partitionKey, sortKey } = parseKeySchema(index.KeySchema);
  if (partitionKey === undefined) rejectUnset(`${label}: the partition key`, context.unset, "key");
  const rules = context.scaling.filter((rule) => hasName(index, rule.index));
  const bytes = parseOptionalNumber(index, "IndexSizeBytes", label);
  const itemCount = parseOptionalNumber(index, "ItemCount", label);
  // The counts of an index that is being built say nothing about how sparse it is.
  const isCounted = itemCount !== undefined && index.IndexStatus !== "CREATING";
  const coverage = isCounted && context.itemCount ? itemCount / context.itemCount : 1;
  if (!asObject(index.Projection).ProjectionType && !isUnresolved(index.Projection)) {
    context.note(
      noteAssumed(
        name,
        `The index ${name} has no projection type, so ALL is assumed.`,
        "--projection",
      ),
    );
  }
  return {
    name,
    kind,
    ...(kind === "local" || partitionKey === undefined ? {} : { partitionKey }),
    ...(sortKey === undefined ? {} : { sortKey }),
    projection: parseProjection(asObject(index.Projection)),
    ...(kind === "local" ? {} : { capacity: parseCapacity(index, rules, name, context) }),
    ...(bytes === undefined ? {} : { bytes }),
    // DynamoDB updates the counts separately, so a small difference does not mean a sparse index.
    ...(coverage < 0.99 ? { coverage: Number(coverage.toPrecision(3)) } : {}),
  };
}

function parseProjection({
  ProjectionType,
  NonKeyAttributes,
}: JsonObject): DescribedIndex["projection"] {
  if (ProjectionType === "KEYS_ONLY") return "keys-only";
  if (ProjectionType !== "INCLUDE") return "all";
  return [NonKeyAttributes].flat().flatMap((name) => parseName(name) ?? []);
}
