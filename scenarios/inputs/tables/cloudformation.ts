/**
 * Extracts tables from a CloudFormation template, whether it is handwritten, written for SAM or
 * synthesized by the CDK.
 */

import { asObject, asObjectArray, isObject, type JsonObject } from "../parsing.ts";
import { sanitizeName } from "./api-shape.ts";
import { notSimulated, type ScalableTarget, selectScalingRules } from "./auto-scaling.ts";
import { auditFields, type FieldRules, known } from "./field-audit.ts";
import { convertGlobalTable, convertTracking, trackingFields } from "./global-table.ts";
import { createResolver, expandLoops } from "./intrinsic-functions.ts";
import { type AddNote, type Note, noteAssumed, streamConsumerNote, warnIgnored } from "./notes.ts";
import { isUnresolved, quote, type TableResource, toPlaceholderText } from "./table-resource.ts";

/** A resource with resolved properties, and what was assumed to resolve them. */
interface Resource {
  readonly id: string;
  readonly type: string;
  readonly properties: JsonObject;
  /** False if the resource's condition is false. */
  readonly isCreated: boolean;
  readonly notes: readonly Note[];
}

/** Replaces the variables of a tool that generates the template, such as Serverless Framework. */
type Substitute = (value: unknown, note: AddNote) => unknown;

export const isResourceList = (resources: JsonObject): boolean =>
  Object.values(resources).some((each) => Object.hasOwn(converters, String(asObject(each).Type)));

export function findTemplateTables(
  template: JsonObject,
  substitute: Substitute = (value) => value,
): readonly TableResource[] {
  const resources = listResources({ ...template, Resources: expandLoops(template) }, substitute);
  const tables = resources.filter(({ type }) => Object.hasOwn(converters, type));
  // A reference to a table resolves to its logical ID.
  const namesOf = ({ id, properties }: Resource) => [
    id,
    toPlaceholderText(properties.TableName ?? id),
  ];
  const targets = listScalableTargets(resources);
  const unexpanded = Object.keys(expandLoops(template)).filter((name) => name.startsWith("Fn::"));
  return tables.map((table) => {
    const { id, type, properties } = table;
    const notes = [...table.notes];
    const note: AddNote = (each) => notes.push(each);
    for (const name of unexpanded)
      note(
        warnIgnored(
          name,
          `Ignored the resources of ${quote(name)}: the file does not resolve them.`,
        ),
      );
    if (!table.isCreated)
      note(noteAssumed(id, "The table's condition is false, but the table is read anyway."));
    const { shape, scaling = [] } = converters[type]!(properties, note);
    const { TableName } = shape;
    const hasName =
      typeof TableName === "string" &&
      (!isUnresolved(TableName) || sanitizeName(TableName) !== undefined);
    if (!hasName && TableName !== undefined) {
      note(
        noteAssumed(
          "TableName",
          `TableName is ${quote(TableName)}, which the file does not resolve, so the logical ID is used.`,
        ),
      );
    }
    if (shape.StreamSpecification && hasStreamConsumer(template, id)) note(streamConsumerNote);
    return {
      id,
      shape: {
        ...shape,
        TableName: hasName ? TableName : id,
        ...listCustomReplicas(resources, table),
      },
      scaling: [
        ...scaling,
        ...selectScalingRules(targets, namesOf(table), tables.flatMap(namesOf), note),
      ],
      notes,
    };
  });
}

const relevantTypes =
  /^AWS::(?:DynamoDB::|ApplicationAutoScaling::|Serverless::SimpleTable)|^Custom::DynamoDBReplica$/;

function listResources(template: JsonObject, substitute: Substitute): readonly Resource[] {
  return Object.entries(asObject(template.Resources)).flatMap(([id, resource]) => {
    const { Type, Properties, Condition, ...attributes } = asObject(resource);
    if (!relevantTypes.test(String(Type))) return [];
    // A property that is indented too little becomes an attribute of the resource.
    const notes = [...auditFields(attributes, resourceAttributes, `${id}.`)];
    const note: AddNote = (each) => notes.push(each);
    const { resolve, isTrue } = createResolver(template, note);
    // Tags and encryption are not simulated, so resolve them without adding notes.
    const { Tags, SSESpecification, ...relevant } = asObject(Properties);
    const discardNote: AddNote = () => {};
    const irrelevant = substitute({ Tags, SSESpecification }, discardNote);
    const properties = {
      ...asObject(createResolver(template, discardNote).resolve(irrelevant)),
      ...asObject(resolve(substitute(isObject(Properties) ? relevant : Properties, note))),
    };
    const isCreated = Condition === undefined || isTrue(Condition);
    return { id, type: String(Type), properties, isCreated, notes };
  });
}

const resourceAttributes = known(
  "DependsOn DeletionPolicy UpdateReplacePolicy Metadata UpdatePolicy CreationPolicy Description Connectors",
);

function hasStreamConsumer({ Resources }: JsonObject, table: string): boolean {
  return asObjectArray(Object.values(asObject(Resources))).some(({ Properties }) => {
    const { EventSourceArn, Events } = asObject(Properties);
    const text = JSON.stringify([EventSourceArn, Events]);
    return text.includes(table) && text.includes("StreamArn");
  });
}

/** The CDK's `Table` construct creates each replica with a custom resource. */
function listCustomReplicas(resources: readonly Resource[], table: Resource): JsonObject {
  const regions = resources
    .filter(
      ({ type, properties }) =>
        type === "Custom::DynamoDBReplica" && properties.TableName === table.id,
    )
    .map(({ properties }) => properties.Region);
  if (regions.length === 0) return {};
  return { Replicas: ["this-region", ...regions].map((RegionName) => ({ RegionName })) };
}

function listScalableTargets(resources: readonly Resource[]): readonly ScalableTarget[] {
  const ofType = (name: string) =>
    resources.filter(({ type }) => type === `AWS::ApplicationAutoScaling::${name}`);
  const targets = ofType("ScalableTarget").filter(
    ({ properties }) =>
      isObject(properties.ServiceNamespace) || properties.ServiceNamespace === "dynamodb",
  );
  return targets.map(({ id, properties, notes, isCreated }) => {
    const { ResourceId, ScalableDimension } = properties;
    const policy = ofType("ScalingPolicy").find(
      ({ properties: each, isCreated }) =>
        isCreated &&
        (each.ScalingTargetId === id ||
          (toPlaceholderText(each.ResourceId) === toPlaceholderText(ResourceId) &&
            each.ScalableDimension === ScalableDimension)),
    );
    const tracking = asObject(policy?.properties.TargetTrackingScalingPolicyConfiguration);
    return {
      id,
      resourceId: ResourceId,
      dimension: ScalableDimension,
      isCreated,
      min: properties.MinCapacity,
      max: properties.MaxCapacity,
      ...convertTracking(tracking),
      notes: [
        ...notes,
        ...(policy?.notes ?? []),
        ...auditFields(properties, targetFields),
        ...auditFields(tracking, trackingFields),
      ],
    };
  });
}

const targetFields: FieldRules = {
  ...known("MinCapacity MaxCapacity ResourceId RoleARN ScalableDimension ServiceNamespace"),
  ScheduledActions: notSimulated,
  SuspendedState: notSimulated,
};

type Converter = (
  properties: JsonObject,
  note: AddNote,
) => Pick<TableResource, "shape" | "scaling">;

const converters: Readonly<Record<string, Converter>> = {
  "AWS::DynamoDB::Table": (shape) => ({ shape }),
  "AWS::DynamoDB::GlobalTable": convertGlobalTable,
  "AWS::Serverless::SimpleTable": ({ PrimaryKey, ...properties }, note) => {
    const { Name = "id", Type = "String" } = asObject(PrimaryKey);
    const keyRules = { PrimaryKey: { fields: known("Name Type") } };
    for (const each of auditFields({ PrimaryKey }, keyRules)) note(each);
    const shape = {
      ...(properties.ProvisionedThroughput === undefined && { BillingMode: "PAY_PER_REQUEST" }),
      ...properties,
      // SAM writes String, Number and Binary for S, N and B.
      AttributeDefinitions: [
        { AttributeName: Name, AttributeType: isObject(Type) ? Type : String(Type)[0] },
      ],
      KeySchema: [{ AttributeName: Name, KeyType: "HASH" }],
    };
    return { shape };
  },
};
