/** The validation shared by every `--table` flag: the rules of the simulated `CreateTable`. */

import { createRequire } from "node:module";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import {
  asObject,
  asObjectArray,
  InputError,
  isObject,
  type JsonObject,
} from "../../scenarios/inputs/parsing.ts";
import { parseTableDefinition, sanitizeName } from "../../scenarios/inputs/tables/api-shape.ts";
import {
  AmbiguousTableError,
  findTables,
  listDeployedTables,
  selectTable,
} from "../../scenarios/inputs/tables/find-tables.ts";
import { UnknownParameterError } from "../../scenarios/inputs/tables/parameters.ts";
import { createMask, maskTable, type Secrets } from "../../scenarios/inputs/tables/secrets.ts";
import {
  isFalse,
  isUnresolved,
  type TableResource,
} from "../../scenarios/inputs/tables/table-resource.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { ApiError } from "../operations/api-error.ts";
import { validateConstraints } from "../operations/shapes/constraints.ts";
import { readRequest } from "../operations/shapes/read.ts";
import { type ApiRequest, requests } from "../operations/shapes/requests.ts";
import { checkKeys } from "../operations/tables/key-schema.ts";
import { hclParser } from "./hcl-parser.ts";

/** A validated table, in the two forms that the simulator uses. */
export interface TableDefinition {
  /** The input of capacity simulations: `quorate run` and `quorate advise`. */
  readonly described: DescribedTable;
  /** The input of the simulated API: `quorate serve` and the `tables` option of `quorate/aws`. */
  readonly request: JsonObject;
}

export interface ParseTableOptions {
  /** The name of the input in error messages, such as its file name. */
  readonly from?: string;
  /** Selects one table by its name or by its logical ID in the template. */
  readonly name?: string | undefined;
  /**
   * Returns the text of the other `.tf` and `.tfvars` files of a Terraform module, by file name. It
   * is called only for Terraform source code.
   */
  readonly readModuleFiles?: () => Readonly<Record<string, string>>;
  /**
   * Returns the text of the `.tf` files of a local Terraform module, by file name, or undefined if
   * they cannot be read. The path of its directory is relative to the table file.
   */
  readonly readLocalModule?: (path: string) => Readonly<Record<string, string>> | undefined;
  /**
   * Returns the text of the `.tfvars` files that Terraform loads only with `-var-file`, by relative
   * path. Their values are not used, but a note names each file that would change the table.
   */
  readonly readVariableFiles?: () => Readonly<Record<string, string>>;
  /** Returns the text of a YAML or JSON file that a `serverless.yml` includes, by its relative path. */
  readonly readIncludedFile?: (path: string) => string;
  /** Lists the names of the files next to a `serverless.yml`, to find its `.env` files. */
  readonly listFiles?: () => readonly string[];
  /** The values of template parameters and variables, as for `--parameter`. */
  readonly parameters?: Readonly<Record<string, string>> | undefined;
  /** The `load` of the plan. Its capacity flags supply numbers that the file does not resolve. */
  readonly load?: WorkloadFlagValues | undefined;
}

const optionKeys: OptionKeys<ParseTableOptions> = {
  from: true,
  name: true,
  readModuleFiles: true,
  readLocalModule: true,
  readVariableFiles: true,
  readIncludedFile: true,
  listFiles: true,
  parameters: true,
  load: true,
};

const loadYaml = (): typeof import("yaml") => createRequire(import.meta.url)("yaml");

/** Only `request` keeps the secrets, because an application addresses a table by its real name. */
function readTables(
  text: string,
  options: ParseTableOptions,
  secrets: Secrets,
  selectsOne: boolean,
): readonly TableDefinition[] {
  const { from = "the input", name, readModuleFiles, readIncludedFile, parameters } = options;
  try {
    const parsers = {
      loadYaml,
      hcl: hclParser,
      readModuleFiles,
      readLocalModule: options.readLocalModule,
      readVariableFiles: options.readVariableFiles,
      readIncludedFile,
      listFiles: options.listFiles,
      parameters,
      secrets,
    };
    const tables = findTables(text, from, parsers);
    return (
      selectsOne ? [selectTable(tables, from, name, secrets)] : listDeployedTables(tables, from)
    )
      .map((table) => validateTable(table, from, options))
      .map(({ described, request }) => ({ described: maskTable(described, secrets), request }));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const mask = createMask(secrets);
    const message = mask(error.message);
    if (error instanceof AmbiguousTableError)
      throw new AmbiguousTableError(
        message,
        error.tables.map((name) => mask(name)),
      );
    throw error instanceof UnknownParameterError
      ? new UnknownParameterError(message, error.parameter)
      : new InputError(message);
  }
}

/** @param secrets receives the secrets that were read */
export const parseMaskedTable = (
  text: string,
  options: ParseTableOptions,
  secrets: Secrets = new Set(),
): TableDefinition => readTables(text, options, secrets, true)[0]!;

/** Like `parseMaskedTable`, but returns every table unless `name` selects one. */
export const parseMaskedTables = (
  text: string,
  options: ParseTableOptions,
  secrets: Secrets = new Set(),
): readonly TableDefinition[] => readTables(text, options, secrets, options.name !== undefined);

/**
 * Parses one table from `describe-table` output, a CloudFormation template, a `serverless.yml`,
 * Terraform source code, a Terraform plan or a NoSQL Workbench model.
 *
 * @throws InputError if the table is invalid, or if there are several and `name` selects none
 */
export function parseTable(text: string, options: ParseTableOptions = {}): TableDefinition {
  validateOptions("parseTable", options, optionKeys);
  return parseMaskedTable(text, options);
}

/** Like `parseTable`, but returns every table unless `name` selects one. */
export function parseTables(
  text: string,
  options: ParseTableOptions = {},
): readonly TableDefinition[] {
  validateOptions("parseTables", options, optionKeys);
  return parseMaskedTables(text, options);
}

/** @throws InputError with DynamoDB's message for a table that it would reject */
function validateTable(
  table: TableResource,
  file: string,
  { load = {} }: ParseTableOptions,
): TableDefinition {
  const described = parseTableDefinition(table, file, parseWorkloadFlags(load).table);
  const { shape } = table;
  const request: JsonObject = {
    ...shape,
    ...resolveSettings(shape),
    TableName: resolveName(shape.TableName) ?? described.name,
    GlobalSecondaryIndexes: normalizeIndexes(shape.GlobalSecondaryIndexes),
    LocalSecondaryIndexes: normalizeIndexes(shape.LocalSecondaryIndexes),
    TimeToLiveSpecification:
      described.expiry === undefined
        ? undefined
        : { Enabled: true, AttributeName: described.expiry },
    ...(isFalse(asObject(shape.StreamSpecification).StreamEnabled) && {
      StreamSpecification: undefined,
    }),
  };
  try {
    validateSchema(JSON.parse(JSON.stringify(request, fillParameter)) as JsonObject);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    throw new InputError(`${file}, table ${described.name}: ${error.message}`);
  }
  return { described, request };
}

/** Converts a template's settings to the API's form. Values that depend on the stack are omitted. */
function resolveSettings(shape: JsonObject): JsonObject {
  const isResolved = (value: unknown): boolean =>
    !isUnresolved(value) && (!isObject(value) || Object.values(value).every(isResolved));
  const resolve = (value: unknown): unknown => (isResolved(value) ? value : undefined);
  const { SSEEnabled, Enabled = SSEEnabled, KMSMasterKeyId } = asObject(shape.SSESpecification);
  const recovery = asObject(resolve(shape.PointInTimeRecoverySpecification));
  return {
    Tags: omitEmpty(
      asObjectArray(shape.Tags)
        .filter(isResolved)
        .map(({ Key, Value = "" }) => ({ Key, Value: String(Value) })),
    ),
    SSESpecification: shape.SSESpecification && {
      Enabled: resolve(Enabled),
      KMSMasterKeyId: resolve(KMSMasterKeyId),
    },
    PointInTimeRecoverySpecification:
      recovery.PointInTimeRecoveryEnabled === undefined
        ? undefined
        : { ...recovery, RecoveryPeriodInDays: Number(recovery.RecoveryPeriodInDays ?? 35) },
    DeletionProtectionEnabled: resolve(shape.DeletionProtectionEnabled),
  };
}

const sampleValues: JsonObject = {
  AttributeType: "S",
  BillingMode: "PROVISIONED",
  NonKeyAttributes: ["attribute"],
  ProjectionType: "ALL",
  StreamViewType: "KEYS_ONLY",
};

/** A template parameter without a default does not make a table invalid, so it gets a valid value. */
function fillParameter(field: string, value: unknown): unknown {
  if (!isUnresolved(value)) return value;
  if (field === "StreamSpecification") return undefined;
  return sampleValues[field] ?? JSON.stringify(value);
}

/** Removes the placeholders that only a deployed stack could fill in. */
const resolveName = (name: unknown): string | undefined =>
  typeof name === "string" && !name.includes("${") ? name : sanitizeName(name)?.padEnd(3, "_");

/** Tools write an empty list where the API expects the field to be omitted. */
const omitEmpty = (list: unknown): unknown =>
  Array.isArray(list) && list.length === 0 ? undefined : list;

function normalizeIndexes(indexes: unknown): unknown {
  const normalized = asObjectArray(indexes).map((index, position) => {
    const { ProjectionType = "ALL", NonKeyAttributes } = asObject(index.Projection);
    return {
      ...index,
      IndexName: resolveName(index.IndexName) ?? `index-${position + 1}`,
      Projection: { ProjectionType, NonKeyAttributes: omitEmpty(NonKeyAttributes) },
    };
  });
  return omitEmpty(normalized);
}

/**
 * Capacity is validated by `parseTableDefinition`. Tags and similar fields may depend on the stack,
 * so they are omitted.
 */
function validateSchema(table: JsonObject): void {
  const [globals = [], locals = []] = [
    table.GlobalSecondaryIndexes,
    table.LocalSecondaryIndexes,
  ].map((indexes) =>
    asObjectArray(indexes).map(({ IndexName, KeySchema, Projection }) => ({
      IndexName,
      KeySchema,
      Projection,
    })),
  );
  const keys = [table, ...globals, ...locals].flatMap(({ KeySchema }) => asObjectArray(KeySchema));
  const keyNames = new Set(keys.map(({ AttributeName }) => AttributeName));
  const parsed = readRequest(requests.CreateTable, {
    TableName: table.TableName,
    KeySchema: table.KeySchema,
    BillingMode: table.BillingMode,
    // A capacity simulation does not need the types of the keys.
    AttributeDefinitions:
      omitEmpty(table.AttributeDefinitions) ??
      [...keyNames].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    GlobalSecondaryIndexes: omitEmpty(globals),
    LocalSecondaryIndexes: omitEmpty(locals),
    StreamSpecification: table.StreamSpecification && {
      ...asObject(table.StreamSpecification),
      StreamEnabled: true,
    },
  });
  validateConstraints(requests.CreateTable, parsed);
  const request = parsed as ApiRequest<"CreateTable">;
  const indexes = { gsis: request.GlobalSecondaryIndexes, lsis: request.LocalSecondaryIndexes };
  checkKeys(request.KeySchema, request.AttributeDefinitions, indexes, () => false);
}
