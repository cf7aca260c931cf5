/**
 * Extracts tables from a CloudFormation template, whether it is handwritten, written for SAM or
 * synthesized by the CDK.
 */

import { asObject, isObject, type JsonObject } from "../parsing.ts";
import { sanitizeName } from "./api-shape.ts";
import {
  createExternalResourceAudit,
  listScalableTargets,
  type Resource,
} from "./cloudformation-scaling.ts";
import { readEventSources } from "./event-sources/cloudformation-events.ts";
import { selectEventSources } from "./event-sources/event-source.ts";
import { auditFields, evaluated, irrelevant, nested } from "./field-audit.ts";
import { convertGlobalTable } from "./global-table.ts";
import {
  createResolver,
  expandLoops,
  findEnablingParameter,
  type TemplateContext,
} from "./intrinsic-functions.ts";
import { describeUnreadScaling } from "./missing-values.ts";
import {
  type AddNote,
  labelOwnRegion,
  type Note,
  noImpact,
  noteAssumed,
  noteIgnored,
  warnIgnored,
} from "./notes.ts";
import { regionParameter } from "./parameters.ts";
import { selectScalingRules } from "./scalable-targets.ts";
import {
  type EventSource,
  isOpaqueField,
  isUnresolved,
  quote,
  type TableResource,
  toPlaceholderText,
} from "./table-resource.ts";

/** Replaces the variables of a tool that generates the template, such as Serverless Framework. */
type Substitute = (value: unknown, note: AddNote) => unknown;

export const isResourceList = (resources: JsonObject): boolean =>
  Object.values(resources).some((each) => Object.hasOwn(converters, String(asObject(each).Type)));

/** A reference to a table resolves to its logical ID. */
const namesOf = ({ id, properties }: Resource) => [
  id,
  toPlaceholderText(properties.TableName ?? id),
];

/** @param otherSources the readers that the generating tool has outside the template */
export function findTemplateTables(
  template: JsonObject,
  context: TemplateContext,
  substitute: Substitute = (value) => value,
  otherSources: readonly EventSource[] = [],
): readonly TableResource[] {
  const { budget } = context;
  const Resources = expandLoops(template.Resources, budget);
  const resources = listResources({ ...template, Resources }, context, substitute);
  const tables = resources.filter(({ type }) => Object.hasOwn(converters, type));
  const targets = listScalableTargets(resources);
  const unexpanded = Object.keys(Resources).filter((name) => name.startsWith("Fn::"));
  // A loop shows the types of its resources, but an include or a macro does not.
  const scalingSources = new Set(
    unexpanded.filter(
      (name) =>
        name === "Fn::Transform" ||
        JSON.stringify(Resources[name]).includes("AWS::ApplicationAutoScaling::"),
    ),
  );
  const allNames = tables.flatMap(namesOf);
  const created = new Set(tables.flatMap((each) => (each.isCreated ? namesOf(each)[1]! : [])));
  const names = tables.map((each) => namesOf(each)[1]!);
  const twins = new Set(names.filter((name, position) => names.indexOf(name) < position));
  const readers = readEventSources({ ...template, Resources }, (note) => {
    const { resolve, isTrue } = createResolver(template, context, note);
    return {
      resolve: (value) => resolve(substitute(value, note)),
      isTrue: (condition) => isTrue(substitute(condition, note)),
    };
  });
  const eventSources = [...readers.sources, ...otherSources];
  const tableIds = tables.map(({ id }) => id);
  const unreadScaling = resources
    .filter(
      ({ type, isUnread, isCreated }) => isUnread && isCreated && type.includes("AutoScaling"),
    )
    .map(({ id }) =>
      warnIgnored(
        id,
        `Ignored the properties of ${id}: the file does not resolve them.`,
        describeUnreadScaling(id),
      ),
    );
  const externalResources = createExternalResourceAudit(Resources, template.Transform);
  const comparedWithEachTable = [
    unreadScaling,
    unexpanded,
    externalResources.sources,
    eventSources,
    targets.map(({ resourceId }) => resourceId),
  ];
  return tables.map((table) => {
    budget.read(comparedWithEachTable);
    const { id, type, properties } = table;
    const isTwin = twins.has(namesOf(table)[1]!);
    const isUndecided = table.conditionNotes.some(({ missing }) => missing !== undefined);
    // Whether a table exists changes the answer only if another definition can take its place.
    const notes = [
      ...table.notes,
      ...unreadScaling,
      ...externalResources.listNotes(namesOf(table)),
      ...table.conditionNotes.map((each) => (isTwin ? each : { ...each, field: "Condition" })),
    ];
    const isOmitted = !table.isCreated && (!isUndecided || created.has(namesOf(table)[1]!));
    const note: AddNote = (each) => notes.push(each);
    for (const name of unexpanded)
      note(
        warnIgnored(
          name,
          `Ignored the resources of ${quote(name)}: the file does not resolve them.`,
          scalingSources.has(name) ? describeUnreadScaling(quote(name)) : noImpact,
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
    return {
      id,
      isOmitted,
      eventSources: selectEventSources(
        eventSources,
        { id, shape },
        tableIds,
        readers.listDestinations(properties),
      ),
      findEnablingParameter: () =>
        findEnablingParameter(
          template,
          context,
          substitute(asObject(Resources[id]).Condition, () => {}),
        ),
      shape: {
        ...shape,
        TableName: hasName ? TableName : generateName(id),
        ...listCustomReplicas(resources, table, context.parameters[regionParameter], note),
      },
      scaling: [...scaling, ...selectScalingRules(targets, namesOf(table), allNames, note)],
      notes,
    };
  });
}

/** CloudFormation derives a name from the logical ID, which can be too short to be one itself. */
const generateName = (id: string): string => (id.length < 3 ? `${id}-table` : id);

const relevantTypes =
  /^AWS::(?:DynamoDB::|ApplicationAutoScaling::|Serverless::SimpleTable)|^Custom::DynamoDBReplica$/;

function listResources(
  template: JsonObject,
  context: TemplateContext,
  substitute: Substitute,
): readonly Resource[] {
  const { budget } = context;
  return Object.entries(asObject(template.Resources)).flatMap(([id, resource]) => {
    const { Type, Properties, Condition, ...attributes } = asObject(resource);
    if (!relevantTypes.test(String(Type))) return [];
    budget.addInstances(1);
    budget.read(resource);
    // A property that is indented too little becomes an attribute of the resource.
    const notes = [...auditFields(attributes, resourceAttributes, `${id}.`)];
    const resolveWith = (value: unknown, note: AddNote): unknown =>
      createResolver(template, context, note).resolve(substitute(value, note));
    const resolveField: FieldConverter = (name, value, field, indexName) => {
      const note: AddNote = (each) =>
        notes.push({ ...each, field, index: each.missing && resolveWith(indexName, () => {}) });
      return asObject(resolveWith({ [name]: value }, note))[name];
    };
    const resolved = budget.within(id, () =>
      budget.readResource(mapFields(Properties, [], resolveField)),
    );
    const properties = asObject(resolved);
    const isUnread = [resolved, properties.TargetTrackingScalingPolicyConfiguration].some(
      isUnresolved,
    );
    const conditionNotes: Note[] = [];
    const note: AddNote = (each) => conditionNotes.push(each);
    const { isTrue } = createResolver(template, context, note);
    const isCreated =
      Condition === undefined || budget.within(id, () => isTrue(substitute(Condition, note)));
    return { id, type: String(Type), properties, isUnread, isCreated, conditionNotes, notes };
  });
}

type FieldConverter = (name: string, value: unknown, field: string, indexName: unknown) => unknown;

/** Converts each innermost field or intrinsic function. A result of undefined removes the field. */
function mapFields(
  value: unknown,
  path: readonly string[],
  convert: FieldConverter,
  indexName: unknown = asObject(value).IndexName,
): unknown {
  const name = path.at(-1) ?? "Properties";
  if (typeof value !== "object" || value === null || isUnresolved(value) || isOpaqueField(name))
    return convert(name, value, path.join(".") || name, indexName);
  if (Array.isArray(value))
    return value
      .map((each) => mapFields(each, path, convert, indexName))
      .filter((each) => each !== undefined);
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, each]) => [key, mapFields(each, [...path, key], convert, indexName)])
      .filter(([, each]) => each !== undefined),
  );
}

const resourceAttributes = irrelevant(
  "DependsOn DeletionPolicy UpdateReplacePolicy Metadata UpdatePolicy CreationPolicy Description Connectors",
);

/** The CDK's `Table` construct creates each replica with a custom resource. */
function listCustomReplicas(
  resources: readonly Resource[],
  table: Resource,
  ownRegion: string | undefined,
  note: AddNote,
): JsonObject {
  const regions = resources
    .filter(
      ({ type, properties }) =>
        type === "Custom::DynamoDBReplica" &&
        namesOf(table).includes(toPlaceholderText(properties.TableName)),
    )
    .flatMap(({ id, properties, isCreated, conditionNotes }) => {
      // CDK omits only the replica in the stack's own Region, where the table itself serves.
      const omitsOwnRegion = ({ compared = [] }: Note) =>
        isCreated &&
        compared.includes(properties.Region) &&
        compared.some((each) => asObject(each).Ref === regionParameter);
      for (const each of conditionNotes)
        note(omitsOwnRegion(each) ? { ...each, decides: ["region"] } : each);
      if (!isCreated)
        note(noteIgnored(id, `Ignored the replica ${id}: its condition is false.`, noImpact));
      return isCreated ? [properties.Region] : [];
    });
  if (regions.length === 0) return {};
  const all = [ownRegion ?? labelOwnRegion(note), ...regions];
  return { Replicas: all.map((RegionName) => ({ RegionName })) };
}

type Converter = (
  properties: JsonObject,
  note: AddNote,
) => Pick<TableResource, "shape" | "scaling">;

const converters: Readonly<Record<string, Converter>> = {
  "AWS::DynamoDB::Table": (shape) => ({ shape }),
  "AWS::DynamoDB::GlobalTable": convertGlobalTable,
  "AWS::Serverless::SimpleTable": ({ PrimaryKey, ...properties }, note) => {
    const { Name = "id", Type = "String" } = asObject(PrimaryKey);
    const keyRules = { PrimaryKey: nested(evaluated("Name Type")) };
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
