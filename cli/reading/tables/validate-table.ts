/** The validation shared by every `--table` flag: the rules of the simulated `CreateTable`. */

import { ApiError } from "../../../aws/operations/api-error.ts";
import { holdToConstraints } from "../../../aws/operations/shapes/constraints.ts";
import { readRequest } from "../../../aws/operations/shapes/read.ts";
import { type Asked, requests } from "../../../aws/operations/shapes/requests.ts";
import { checkKeys } from "../../../aws/operations/tables/key-schema.ts";
import type { DescribedTable } from "../../../scenarios/inputs/tables/table.ts";
import { UsageError } from "../../usage-error.ts";
import { nameIn, type Part, partOf, partsIn, tableOfShape } from "./api-shape.ts";

interface ValidTable {
  readonly described: DescribedTable;
  readonly request: Part;
}

/** @throws UsageError with DynamoDB's message for a table that it would reject */
export function validateTable(shape: Part, file: string): ValidTable {
  const described = tableOfShape(shape, file);
  const request: Part = {
    ...shape,
    TableName: resolveName(shape.TableName) ?? described.name,
    GlobalSecondaryIndexes: normalizeIndexes(shape.GlobalSecondaryIndexes),
    LocalSecondaryIndexes: normalizeIndexes(shape.LocalSecondaryIndexes),
    ...(partOf(shape.StreamSpecification).StreamEnabled === false && {
      StreamSpecification: undefined,
    }),
  };
  try {
    validateSchema(JSON.parse(JSON.stringify(request, fillParameter)) as Part);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    throw new UsageError(`${file}, table ${described.name}: ${error.message}`);
  }
  return { described, request };
}

const sampleValues: Part = {
  AttributeType: "S",
  BillingMode: "PROVISIONED",
  NonKeyAttributes: ["attribute"],
  ProjectionType: "ALL",
  StreamViewType: "KEYS_ONLY",
};

/** A template parameter without a default does not make a table invalid, so it gets a valid value. */
function fillParameter(field: string, value: unknown): unknown {
  const [name = ""] = Object.keys(partOf(value));
  if (name !== "Ref" && !name.startsWith("Fn::")) return value;
  return sampleValues[field] ?? JSON.stringify(value);
}

/** Removes the placeholders that only a deployed stack could fill in. */
const resolveName = (name: unknown): string | undefined =>
  typeof name === "string" && !name.includes("${") ? name : nameIn(name);

/** Tools write an empty list where the API wants the field left out. */
const omitEmpty = (list: unknown): unknown =>
  Array.isArray(list) && list.length === 0 ? undefined : list;

function normalizeIndexes(indexes: unknown): unknown {
  const normalized = partsIn(indexes).map((index, position) => {
    const { ProjectionType = "ALL", NonKeyAttributes } = partOf(index.Projection);
    return {
      ...index,
      IndexName: resolveName(index.IndexName) ?? `index-${position + 1}`,
      Projection: { ProjectionType, NonKeyAttributes: omitEmpty(NonKeyAttributes) },
    };
  });
  return omitEmpty(normalized);
}

/** Capacity is validated by `tableOfShape`. Tags and the like may depend on the stack, and are left out. */
function validateSchema(table: Part): void {
  const [globals = [], locals = []] = [
    table.GlobalSecondaryIndexes,
    table.LocalSecondaryIndexes,
  ].map((indexes) =>
    partsIn(indexes).map(({ IndexName, KeySchema, Projection }) => ({
      IndexName,
      KeySchema,
      Projection,
    })),
  );
  const keys = [table, ...globals, ...locals].flatMap(({ KeySchema }) => partsIn(KeySchema));
  const parsed = readRequest(requests.CreateTable, {
    TableName: table.TableName,
    KeySchema: table.KeySchema,
    BillingMode: table.BillingMode,
    // A capacity simulation does not need the types of the keys.
    AttributeDefinitions:
      omitEmpty(table.AttributeDefinitions) ??
      keys.map(({ AttributeName }) => ({ AttributeName, AttributeType: "S" })),
    GlobalSecondaryIndexes: omitEmpty(globals),
    LocalSecondaryIndexes: omitEmpty(locals),
    StreamSpecification: table.StreamSpecification && {
      ...partOf(table.StreamSpecification),
      StreamEnabled: true,
    },
  });
  holdToConstraints(requests.CreateTable, parsed);
  const request = parsed as Asked<"CreateTable">;
  checkKeys(request.KeySchema, request.AttributeDefinitions, {
    globals: request.GlobalSecondaryIndexes,
    locals: request.LocalSecondaryIndexes,
  });
}
