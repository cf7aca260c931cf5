/** Extracts tables from the CloudFormation resources of a Serverless Framework service. */

import { asObject, asObjectArray, InputError, isObject, type JsonObject } from "../parsing.ts";
import { findTemplateTables } from "./cloudformation.ts";
import { compileFunctions, createUnreadInclude } from "./event-sources/serverless-events.ts";
import type { TemplateContext } from "./intrinsic-functions.ts";
import { describeUnreadScaling, describeUnreadStructure } from "./missing-values.ts";
import { type AddNote, type Note, warnIgnored } from "./notes.ts";
import {
  regionParameter,
  stackParameters,
  validateParameterNames,
  validateParameterValues,
} from "./parameters.ts";
import { createPluginAudit } from "./serverless-plugins.ts";
import {
  expandVariable,
  hasStages,
  listVariables,
  type Scope,
  substituteVariables,
} from "./serverless-variables.ts";
import { isOn, isUnresolved, quote, type TableResource } from "./table-resource.ts";

export const isServerless = (document: JsonObject): boolean =>
  ("service" in document && "provider" in document) || "Resources" in asObject(document.resources);

/** @throws InputError if the file itself defines no table */
export function findServerlessTables(
  service: JsonObject,
  from: string,
  context: TemplateContext,
  files: Pick<Scope, "loadInclude" | "fileNames">,
): readonly TableResource[] {
  const names = new Set(hasStages(service) ? ["stage"] : []);
  const createScope = (note: AddNote): Scope => ({
    ...context,
    ...files,
    service,
    note,
    names,
    active: [],
    external: new Set(),
  });
  const substitute = (value: unknown, note: AddNote, options?: Partial<Scope>) =>
    substituteVariables(value, { ...createScope(note), ...options }, 0);
  const notes: Note[] = [];
  const expand = (value: unknown) =>
    expandVariable(
      value,
      createScope((each) => notes.push(each)),
    );
  // `resources` is a template or a list of templates.
  const parts = [expand(service.resources)].flat().map(expand);
  const listSections = (name: string) => asObjectArray(parts).map((part) => expand(part[name]));
  const merge = (name: string): JsonObject =>
    Object.fromEntries(listSections(name).flatMap((each) => Object.entries(asObject(each))));
  const functions = compileFunctions(service, (value) =>
    expandVariable(
      value,
      createScope(() => {}),
    ),
  );
  const { Resources, unreadExtensions } = applyExtensions(
    addGeneratedResources(merge("Resources"), functions.resources, expand),
    merge("extensions"),
    expand,
  );
  const sections = {
    Parameters: merge("Parameters"),
    Conditions: merge("Conditions"),
    Mappings: merge("Mappings"),
  };
  const template: JsonObject = {
    ...asObject(substitute(sections, () => {})),
    Resources,
  };
  const declarations = asObject(template.Parameters);
  const variables = listVariables(service);
  const noEcho = Object.values(sections.Parameters).filter((each) => isOn(asObject(each).NoEcho));
  // A stage or Region in a secret's default usually only selects it, as in "${ssm:/${sls:stage}/key}".
  const secretNames = new Set(listVariables(noEcho));
  substitute(noEcho, () => {}, { names: secretNames });
  for (const name of secretNames)
    if (!/^(?:stage|region)$/i.test(name))
      for (const source of ["", "opt:", "param:", "env:"])
        context.secrets.add(context.parameters[source + name]);
  validateParameterValues(context.parameters, declarations, from);
  const externalIncludes = [
    ...parts,
    ...listSections("Resources"),
    ...Object.values(Resources).flatMap((each) => [each, asObject(each).Type]),
  ].filter(isUnresolved);
  const readRegion = () => {
    if ((asObject(expand(service.provider)).region ?? context.parameters.region) === undefined)
      return {};
    let isGuess = false;
    const region = substitute(`\${aws:region}`, ({ missing }) => {
      isGuess ||= missing !== undefined;
    });
    return isGuess || isUnresolved(region) ? {} : { [regionParameter]: String(region) };
  };
  const noteSources: TemplateContext["noteSources"] = (path, note) => {
    // A variable can stand for the rest of the path.
    const written = path.reduce<unknown>(
      (value, key) => (isObject(value) ? value[key] : value),
      sections,
    );
    substitute(written, (each) => each.missing && note(each));
  };
  const parameters = { ...readRegion(), ...context.parameters };
  const tables = findTemplateTables(template, { ...context, parameters, noteSources }, substitute, [
    ...functions.unread,
    ...externalIncludes.map(createUnreadInclude),
  ]);
  const accepted = [...Object.keys(declarations), ...variables, ...listVariables(parts), ...names];
  validateParameterNames(context.parameters, [...accepted, ...stackParameters], from);
  if (tables.length === 0) {
    throw new InputError(
      externalIncludes.length === 0
        ? `${from} is a Serverless Framework service with no DynamoDB table under resources.Resources: expected at least one`
        : `${from} takes its resources from ${quote(externalIncludes[0])}: expected the file that defines the table, or the output of \`serverless print\``,
    );
  }
  for (const each of externalIncludes) {
    const text = `Ignored the resources in ${quote(each)}: only local YAML and JSON files are read.`;
    notes.push(warnIgnored("resources", text, describeUnreadScaling(quote(each))));
  }
  notes.push(...listSections("extensions").filter(isUnresolved).map(describeUnreadExtension));
  const listExtensionNotes = (table: string) =>
    unreadExtensions
      .filter(({ id, isTable }) => id === table || !isTable)
      .map(({ source }) => describeUnreadExtension(source));
  const listPluginNotes = createPluginAudit(service, (value) => substitute(value, () => {}));
  return tables.map((table) => ({
    ...table,
    notes: [
      ...(table.notes ?? []),
      ...context.budget.read([
        ...notes,
        ...listExtensionNotes(table.id),
        ...listPluginNotes(table.id),
      ]),
    ],
  }));
}

/** A resource with the logical ID of a generated one overrides its individual properties. */
function addGeneratedResources(
  written: JsonObject,
  generated: Readonly<Record<string, JsonObject>>,
  expand: (value: unknown) => unknown,
): JsonObject {
  const merged = Object.entries(generated).map(([id, resource]) => {
    const override = asObject(expand(written[id]));
    const Properties = {
      ...asObject(resource.Properties),
      ...asObject(expand(override.Properties)),
    };
    return [id, { ...override, ...resource, Properties }];
  });
  return { ...written, ...Object.fromEntries(merged) };
}

const describeUnreadExtension = (source: unknown): Note =>
  warnIgnored(
    "resources.extensions",
    `Ignored ${quote(source)} in resources.extensions.`,
    describeUnreadStructure(`the value of ${quote(source)} in resources.extensions`),
  );

/** An extension replaces the condition and the individual properties of a resource. */
function applyExtensions(
  resources: JsonObject,
  extensions: JsonObject,
  expand: (value: unknown) => unknown,
) {
  const unreadExtensions: { id: string; isTable: boolean; source: unknown }[] = [];
  const extend = (id: string, resource: unknown): unknown => {
    if (!isObject(resource) || !Object.hasOwn(extensions, id)) return resource;
    const type = String(resource.Type);
    const isOfTable = /DynamoDB|SimpleTable|ApplicationAutoScaling/.test(type);
    if (!isOfTable && !/Lambda|Pipes|Kinesis/.test(type)) return resource;
    const extension = expand(extensions[id]);
    const [own, added] = [resource, extension].map((each) => expand(asObject(each).Properties));
    const source = [extension, added].find(isUnresolved);
    if (source !== undefined && isOfTable)
      unreadExtensions.push({ id, isTable: type.endsWith("Table"), source });
    if (source !== undefined || isUnresolved(own)) return resource;
    const Properties = { ...asObject(own), ...asObject(added) };
    return { ...resource, ...asObject(extension), Properties };
  };
  const Resources: JsonObject = Object.fromEntries(
    Object.entries(resources).map(([id, resource]) => [id, extend(id, expand(resource))]),
  );
  return { Resources, unreadExtensions };
}
