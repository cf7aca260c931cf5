/** Tables of a CloudFormation template: written by hand, for SAM, or synthesised by the CDK. */

import { isObject, type Part, partOf, partsIn } from "../parsing.ts";

/** A table in the shape of the API, and the name by which its file knows it. */
export interface FoundTable {
  readonly id: string;
  readonly shape: Part;
}

export function tablesInTemplate(template: Part): readonly FoundTable[] {
  const resolve = resolverOf(template);
  return Object.entries(partOf(template.Resources)).flatMap(([id, resource]) => {
    const { Type, Properties } = partOf(resource);
    const shapeOf = shapes[String(Type)];
    if (shapeOf === undefined) return [];
    const properties = partOf(resolve(Properties));
    const shape = shapeOf(properties);
    const named = typeof shape.TableName === "string" ? {} : { TableName: id };
    return [{ id, shape: { ...shape, ...named } }];
  });
}

const shapes: Readonly<Record<string, (properties: Part) => Part>> = {
  "AWS::DynamoDB::Table": (properties) => properties,
  "AWS::DynamoDB::GlobalTable": globalTable,
  "AWS::Serverless::SimpleTable": ({ PrimaryKey, ...properties }) => {
    const { Name = "id", Type = "String" } = partOf(PrimaryKey);
    return {
      ...properties,
      // SAM writes String, Number and Binary for S, N and B.
      AttributeDefinitions: [{ AttributeName: Name, AttributeType: String(Type)[0] }],
      KeySchema: [{ AttributeName: Name, KeyType: "HASH" }],
    };
  },
};

/** Writes are the table's, reads those of its first replica; of auto scaling, the least. */
function globalTable(properties: Part): Part {
  const { GlobalSecondaryIndexes, Replicas, ...rest } = properties;
  const replicas = partsIn(Replicas);
  const [first = {}] = replicas;
  const readsOf = (name: unknown): Part =>
    partsIn(first.GlobalSecondaryIndexes).find(({ IndexName }) => IndexName === name) ?? {};
  return {
    ...rest,
    ...throughputOf(properties, first),
    ...(GlobalSecondaryIndexes === undefined
      ? {}
      : {
          GlobalSecondaryIndexes: partsIn(GlobalSecondaryIndexes).map((index) => ({
            ...index,
            ...throughputOf(index, readsOf(index.IndexName)),
          })),
        }),
    Replicas: replicas.map(({ Region }) => ({ RegionName: Region })),
    GlobalTableWitnesses: partsIn(properties.GlobalTableWitnesses).map(({ Region }) => ({
      RegionName: Region,
    })),
  };
}

function throughputOf(writes: Part, reads: Part): Part {
  const written = partOf(writes.WriteProvisionedThroughputSettings);
  const read = partOf(reads.ReadProvisionedThroughputSettings);
  const least = (scaling: unknown): unknown => partOf(scaling).MinCapacity;
  const WriteCapacityUnits = least(written.WriteCapacityAutoScalingSettings);
  const ReadCapacityUnits = read.ReadCapacityUnits ?? least(read.ReadCapacityAutoScalingSettings);
  const most = {
    ...partOf(writes.WriteOnDemandThroughputSettings),
    ...partOf(reads.ReadOnDemandThroughputSettings),
  };
  return {
    ...(isObject(writes.WriteProvisionedThroughputSettings)
      ? { ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } }
      : {}),
    OnDemandThroughput: most,
  };
}

type Resolve = (value: unknown) => unknown;

/** What "AWS::NoValue" leaves: a property that is not there. */
const nothing = undefined;

/**
 * CloudFormation's functions, as far as a template itself says what they come to: parameters by their
 * defaults, conditions, mappings. What depends on anything else stays as it is written.
 */
function resolverOf(template: Part): Resolve {
  const conditions = new Map<string, boolean>();

  function referred(name: string): unknown {
    if (name === "AWS::NoValue") return nothing;
    // Where a stack is created, no template says.
    if (name === "AWS::Region") return "this-region";
    const parameter = partOf(template.Parameters)[name];
    if (parameter === undefined) return name in partOf(template.Resources) ? name : { Ref: name };
    return partOf(parameter).Default ?? { Ref: name };
  }

  function isTrue(condition: unknown): boolean {
    const name = typeof condition === "string" ? condition : partOf(condition).Condition;
    if (typeof name !== "string") return truth(condition);
    const known = conditions.get(name);
    if (known !== undefined) return known;
    // Before it is known: one that leads to itself is false.
    conditions.set(name, false);
    const found = truth(partOf(template.Conditions)[name]);
    conditions.set(name, found);
    return found;
  }

  function truth(written: unknown): boolean {
    const [[name, given] = []] = Object.entries(partOf(written));
    const list = Array.isArray(given) ? given : [];
    if (name === "Fn::Equals") {
      const [one, other] = list.map((each) => JSON.stringify(textual(resolve(each))));
      return one === other;
    }
    if (name === "Fn::Not") return !isTrue(list[0]);
    if (name === "Fn::And") return list.every(isTrue);
    return name === "Fn::Or" && list.some(isTrue);
  }

  const functions: Readonly<Record<string, (given: unknown) => unknown>> = {
    Ref: (name) => referred(String(name)),
    "Fn::If": (given) => {
      const [condition, one, other] = Array.isArray(given) ? given : [];
      return resolve(isTrue(condition) ? one : other);
    },
    "Fn::FindInMap": (given) => {
      const [map, first, second] = (Array.isArray(given) ? given : []).map((each) =>
        String(resolve(each)),
      );
      const found = partOf(partOf(partOf(template.Mappings)[map!])[first!])[second!];
      return found ?? { "Fn::FindInMap": given };
    },
    "Fn::Sub": (given) => {
      const [text, own] = Array.isArray(given) ? given : [given];
      return String(text).replaceAll(/\$\{([^!}][^}]*)\}/g, (written, name: string) => {
        const value = resolve(partOf(own)[name] ?? { Ref: name });
        return isObject(value) || value === undefined ? written : String(value);
      });
    },
    "Fn::Join": (given) => {
      const [between, parts] = Array.isArray(given) ? given : [];
      const values = Array.isArray(parts) ? parts.map(resolve) : [];
      return values.some(isObject) ? { "Fn::Join": given } : values.join(String(between));
    },
  };

  function resolve(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(resolve).filter((each) => each !== nothing);
    if (!isObject(value)) return value;
    const entries = Object.entries(value);
    const [name = "", given] = entries.length === 1 ? entries[0]! : [];
    if (Object.hasOwn(functions, name)) return functions[name]!(given);
    return Object.fromEntries(
      entries.map(([each, of]) => [each, resolve(of)]).filter(([, of]) => of !== nothing),
    );
  }

  return resolve;
}

/** "true" and true are equal to CloudFormation. */
const textual = (value: unknown): unknown => (isObject(value) ? value : String(value));
