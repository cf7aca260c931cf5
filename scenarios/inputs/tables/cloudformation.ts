/**
 * Extracts tables from a CloudFormation template, whether it is handwritten, written for SAM or
 * synthesized by the CDK.
 */

import { asObject, asObjectArray, isObject, type JsonObject } from "../parsing.ts";

/** A table definition in the API's format, with its logical ID in the source file. */
export interface TableResource {
  readonly id: string;
  readonly shape: JsonObject;
}

export function findTemplateTables(template: JsonObject): readonly TableResource[] {
  const resolve = createResolver(template);
  return Object.entries(asObject(template.Resources)).flatMap(([id, resource]) => {
    const { Type, Properties } = asObject(resource);
    const convert = converters[String(Type)];
    if (convert === undefined) return [];
    const properties = asObject(resolve(Properties));
    const shape = convert(properties);
    const named = typeof shape.TableName === "string" ? {} : { TableName: id };
    return [{ id, shape: { ...shape, ...named } }];
  });
}

const converters: Readonly<Record<string, (properties: JsonObject) => JsonObject>> = {
  "AWS::DynamoDB::Table": (properties) => properties,
  "AWS::DynamoDB::GlobalTable": convertGlobalTable,
  "AWS::Serverless::SimpleTable": ({ PrimaryKey, ...properties }) => {
    const { Name = "id", Type = "String" } = asObject(PrimaryKey);
    return {
      ...properties,
      // SAM writes String, Number and Binary for S, N and B.
      AttributeDefinitions: [{ AttributeName: Name, AttributeType: String(Type)[0] }],
      KeySchema: [{ AttributeName: Name, KeyType: "HASH" }],
    };
  },
};

/**
 * Converts a global table. Write capacity comes from the table and read capacity from its first
 * replica. With auto scaling, the minimum capacity is used.
 */
function convertGlobalTable(properties: JsonObject): JsonObject {
  const { GlobalSecondaryIndexes, Replicas, ...rest } = properties;
  const replicas = asObjectArray(Replicas);
  const [first = {}] = replicas;
  const findReplicaIndex = (name: unknown): JsonObject =>
    asObjectArray(first.GlobalSecondaryIndexes).find(({ IndexName }) => IndexName === name) ?? {};
  return {
    ...rest,
    ...convertThroughput(properties, first),
    ...(GlobalSecondaryIndexes === undefined
      ? {}
      : {
          GlobalSecondaryIndexes: asObjectArray(GlobalSecondaryIndexes).map((index) => ({
            ...index,
            ...convertThroughput(index, findReplicaIndex(index.IndexName)),
          })),
        }),
    Replicas: replicas.map(({ Region }) => ({ RegionName: Region })),
    GlobalTableWitnesses: asObjectArray(properties.GlobalTableWitnesses).map(({ Region }) => ({
      RegionName: Region,
    })),
  };
}

function convertThroughput(writes: JsonObject, reads: JsonObject): JsonObject {
  const written = asObject(writes.WriteProvisionedThroughputSettings);
  const read = asObject(reads.ReadProvisionedThroughputSettings);
  const minCapacity = (scaling: unknown): unknown => asObject(scaling).MinCapacity;
  const WriteCapacityUnits = minCapacity(written.WriteCapacityAutoScalingSettings);
  const ReadCapacityUnits =
    read.ReadCapacityUnits ?? minCapacity(read.ReadCapacityAutoScalingSettings);
  const maxThroughput = {
    ...asObject(writes.WriteOnDemandThroughputSettings),
    ...asObject(reads.ReadOnDemandThroughputSettings),
  };
  return {
    ...(isObject(writes.WriteProvisionedThroughputSettings)
      ? { ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } }
      : {}),
    OnDemandThroughput: maxThroughput,
  };
}

type Resolve = (value: unknown) => unknown;

/** "AWS::NoValue" resolves to an absent property. */
const nothing = undefined;

/**
 * Resolves the CloudFormation intrinsic functions that the template alone determines: parameter
 * defaults, conditions and mappings. Anything else is left unresolved.
 */
function createResolver(template: JsonObject): Resolve {
  const conditions = new Map<string, boolean>();

  function resolveRef(name: string): unknown {
    if (name === "AWS::NoValue") return nothing;
    // A template does not specify the Region of its stack.
    if (name === "AWS::Region") return "this-region";
    const parameter = asObject(template.Parameters)[name];
    if (parameter === undefined) return name in asObject(template.Resources) ? name : { Ref: name };
    return asObject(parameter).Default ?? { Ref: name };
  }

  function isTrue(condition: unknown): boolean {
    const name = typeof condition === "string" ? condition : asObject(condition).Condition;
    if (typeof name !== "string") return evaluateCondition(condition);
    const known = conditions.get(name);
    if (known !== undefined) return known;
    // Set a provisional value, so that a circular condition evaluates to false.
    conditions.set(name, false);
    const found = evaluateCondition(asObject(template.Conditions)[name]);
    conditions.set(name, found);
    return found;
  }

  function evaluateCondition(written: unknown): boolean {
    const [[name, argument] = []] = Object.entries(asObject(written));
    const list = Array.isArray(argument) ? argument : [];
    if (name === "Fn::Equals") {
      const [one, other] = list.map((each) => JSON.stringify(normalizeScalar(resolve(each))));
      return one === other;
    }
    if (name === "Fn::Not") return !isTrue(list[0]);
    if (name === "Fn::And") return list.every(isTrue);
    return name === "Fn::Or" && list.some(isTrue);
  }

  const functions: Readonly<Record<string, (argument: unknown) => unknown>> = {
    Ref: (name) => resolveRef(String(name)),
    "Fn::If": (argument) => {
      const [condition, one, other] = Array.isArray(argument) ? argument : [];
      return resolve(isTrue(condition) ? one : other);
    },
    "Fn::FindInMap": (argument) => {
      const [map, first, second] = (Array.isArray(argument) ? argument : []).map((each) =>
        String(resolve(each)),
      );
      const found = asObject(asObject(asObject(template.Mappings)[map!])[first!])[second!];
      return found ?? { "Fn::FindInMap": argument };
    },
    "Fn::Sub": (argument) => {
      const [text, variables] = Array.isArray(argument) ? argument : [argument];
      return String(text).replaceAll(/\$\{([^!}][^}]*)\}/g, (written, name: string) => {
        const value = resolve(asObject(variables)[name] ?? { Ref: name });
        return isObject(value) || value === undefined ? written : String(value);
      });
    },
    "Fn::Join": (argument) => {
      const [delimiter, parts] = Array.isArray(argument) ? argument : [];
      const values = Array.isArray(parts) ? parts.map(resolve) : [];
      return values.some(isObject) ? { "Fn::Join": argument } : values.join(String(delimiter));
    },
  };

  function resolve(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(resolve).filter((each) => each !== nothing);
    if (!isObject(value)) return value;
    const entries = Object.entries(value);
    const [name = "", argument] = entries.length === 1 ? entries[0]! : [];
    if (Object.hasOwn(functions, name)) return functions[name]!(argument);
    return Object.fromEntries(
      entries.map(([each, of]) => [each, resolve(of)]).filter(([, of]) => of !== nothing),
    );
  }

  return resolve;
}

/** CloudFormation treats "true" and true as equal. */
const normalizeScalar = (value: unknown): unknown => (isObject(value) ? value : String(value));
