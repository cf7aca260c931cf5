/** Extracts tables from the CloudFormation resources of a Serverless Framework service. */

import { asObject, asObjectArray, InputError, isObject, type JsonObject } from "../parsing.ts";
import { findTemplateTables } from "./cloudformation.ts";
import type { TemplateContext } from "./intrinsic-functions.ts";
import { describeUnreadScaling } from "./missing-values.ts";
import { type AddNote, type Note, noteAssumed, streamConsumerNote, warnIgnored } from "./notes.ts";
import { validateParameterNames, validateParameterValues } from "./parameters.ts";
import { createPluginAudit } from "./serverless-plugins.ts";
import {
  describeDefault,
  isOn,
  isOpaqueField,
  isUnresolved,
  quote,
  type TableResource,
} from "./table-resource.ts";

export const isServerless = (document: JsonObject): boolean =>
  ("service" in document && "provider" in document) || "Resources" in asObject(document.resources);

/** @throws InputError if the file itself defines no table */
export function findServerlessTables(
  service: JsonObject,
  from: string,
  context: TemplateContext,
): readonly TableResource[] {
  const names = new Set(hasStages(service) ? ["stage"] : []);
  const substitute = (value: unknown, note: AddNote, options?: Partial<Scope>) =>
    substituteVariables(
      value,
      { ...context, service, note, names, active: [], external: new Set(), ...options },
      0,
    );
  // `resources` is a template or a list of templates.
  const parts = [service.resources].flat();
  const merge = (section: string): JsonObject =>
    Object.fromEntries(
      asObjectArray(parts).flatMap((part) => Object.entries(asObject(part[section]))),
    );
  const Resources = applyExtensions(merge("Resources"), merge("extensions"));
  const notes: Note[] = [];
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
    if (!/^(?:stage|region)$/i.test(name)) context.secrets.add(context.parameters[name]);
  validateParameterValues(context.parameters, declarations, from);
  const externalIncludes = [
    ...parts,
    ...asObjectArray(parts).map((part) => part.Resources),
    ...Object.values(Resources),
  ].filter(isUnresolved);
  const noteSources: TemplateContext["noteSources"] = (path, note) => {
    // A variable can stand for the rest of the path.
    const written = path.reduce<unknown>(
      (value, key) => (isObject(value) ? value[key] : value),
      sections,
    );
    substitute(written, (each) => each.missing && note(each));
  };
  const tables = findTemplateTables(template, { ...context, noteSources }, substitute);
  const accepted = [...Object.keys(declarations), ...variables, ...names];
  validateParameterNames(context.parameters, accepted, from);
  if (tables.length === 0) {
    throw new InputError(
      externalIncludes.length === 0
        ? `${from} is a Serverless Framework service with no DynamoDB table under resources.Resources: expected at least one`
        : `${from} takes its resources from ${quote(externalIncludes[0])}: expected the file that defines the table, or the output of \`serverless print\``,
    );
  }
  for (const each of externalIncludes) {
    const text = `Ignored the resources in ${quote(each)}: other files are not read.`;
    notes.push({ ...warnIgnored("resources", text), ...describeUnreadScaling(quote(each)) });
  }
  for (const each of asObjectArray(parts)
    .map(({ extensions }) => extensions)
    .filter(isUnresolved)) {
    const missing = `the value of ${quote(each)} in resources.extensions`;
    notes.push({
      ...warnIgnored("resources.extensions", "Ignored resources.extensions."),
      missing,
    });
  }
  const listPluginNotes = createPluginAudit(service, (value) => substitute(value, () => {}));
  const hasConsumer = JSON.stringify(service.functions ?? {}).includes('"stream":');
  return tables.map((table) => ({
    ...table,
    notes: [
      ...(table.notes ?? []),
      ...context.budget.read([...notes, ...listPluginNotes(table.id)]),
      ...(hasConsumer && table.shape.StreamSpecification ? [streamConsumerNote] : []),
    ],
  }));
}

/** An extension replaces the condition and the individual properties of a resource. */
const applyExtensions = (resources: JsonObject, extensions: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(resources).map(([id, resource]) => {
      const extension = extensions[id];
      if (!isObject(resource) || !isObject(extension)) return [id, resource];
      const Properties = { ...asObject(resource.Properties), ...asObject(extension.Properties) };
      return [id, { ...resource, ...extension, Properties }];
    }),
  );

/** The sources of variables that the command line or the environment of a deployment sets. */
const externalSource = /\b(?:opt:|param:|env:|sls:(?=stage\b)|aws:(?=region\b))([\w-]+)/g;

const listVariables = (value: unknown): readonly string[] =>
  [...JSON.stringify(value).matchAll(externalSource)].map(([, name]) => name!);

interface Scope extends TemplateContext {
  readonly service: JsonObject;
  readonly note: AddNote;
  /** The variables that are being evaluated, the outermost first. */
  readonly active: readonly string[];
  /** The variables whose values turned out to be in other files. */
  readonly external: Set<string>;
  /** Receives the names that `--parameter` can set. */
  readonly names: Set<string>;
}

/** The result for a source that may have a value which is not in the file. */
const unread = Symbol("unread");

/** Limits references that are circular only without deployment options, such as the stage. */
const maxDepth = 10;

/** Matches a variable that contains no other variable. */
const innermostVariable = /\$\{([^${}]*)\}/g;

/** Replaces each variable that the file determines, and leaves the others as they are. */
const substituteVariables = (value: unknown, scope: Scope, depth: number): unknown =>
  scope.budget.step(() => substituteOnce(value, scope, depth));

function substituteOnce(value: unknown, scope: Scope, depth: number): unknown {
  const { budget } = scope;
  const recurse = (each: unknown, name = "") =>
    substituteVariables(each, isOpaqueField(name) ? { ...scope, note: () => {} } : scope, depth);
  if (Array.isArray(value)) return value.map((each) => recurse(each));
  if (isObject(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([name, each]) => [name, recurse(each, name)]),
    );
  }
  if (typeof value !== "string" || depth > maxDepth) return value;
  budget.read(value);
  const evaluate = (sources: string) => {
    const found = lookUpVariable(sources, scope);
    if (scope.external.has(sources)) return found;
    if (scope.active.includes(sources) && /^self:(?!provider\.(stage|region)$)/.test(sources))
      budget.reject(`the definition of ${quote(sources)} is circular`);
    const active = [...scope.active, sources];
    return budget.read(substituteVariables(found, { ...scope, active }, depth + 1));
  };
  const [, soleVariable] = /^\$\{([^${}]*)\}$/.exec(value) ?? [];
  if (soleVariable !== undefined) return evaluate(soleVariable) ?? value;
  const replaced = value.replaceAll(innermostVariable, (original, sources: string) => {
    const found = evaluate(sources);
    return found === undefined || typeof found === "object" ? original : String(found);
  });
  return replaced === value ? value : substituteVariables(replaced, scope, depth + 1);
}

/** Evaluates a list of alternatives, such as "opt:stage, self:provider.stage, 'dev'". */
function lookUpVariable(sources: string, scope: Scope): unknown {
  const { budget, note } = scope;
  const [source = "", ...fallbacks] = budget
    .read(sources)
    .split(",")
    .map((each) => each.trim());
  const found = lookUpSource(source, scope);
  if (found !== undefined && found !== unread) return budget.read(found);
  if (fallbacks.length === 0) return undefined;
  const rest = fallbacks.join(",");
  // After an inner variable is replaced, its value is the fallback, without quotes.
  const fallback =
    budget.step(() => lookUpVariable(rest, scope)) ?? (/^[\w.-]+$/.test(rest) ? rest : undefined);
  if (fallback === undefined || source.startsWith("self:")) return fallback;
  note(found === unread ? describeUnread(source) : describeDefault(source, fallback));
  return fallback;
}

function describeUnread(source: string): Note {
  const flag = `--parameter ${toParameterName(source)}=VALUE`;
  return {
    ...noteAssumed(source, `The file does not resolve ${source}, so its fallback is assumed.`),
    missing: `the value of ${source} (${flag})`,
  };
}

/** Other sources, such as "ssm:/app/units", are set by their whole text. */
function toParameterName(source: string): string {
  const [[external, name] = []] = source.matchAll(externalSource);
  return external === source ? name! : source;
}

const hasStages = ({ stages, params }: JsonObject): boolean =>
  [stages, params].some((section) =>
    Object.keys(asObject(section)).some((stage) => stage !== "default"),
  );

/**
 * The order is that of the Serverless Framework's guide to parameters: the stage, the default stage
 * and then the Dashboard, which only a service with an `app` uses.
 */
function lookUpParameter(name: string, scope: Scope): unknown {
  const { service } = scope;
  // The stage itself can come from a parameter.
  const isStageNeeded = hasStages(service) && !scope.active.includes("sls:stage");
  const stages = isStageNeeded ? [substituteVariables(`\${sls:stage}`, scope, 0)] : [];
  if (stages.some(isUnresolved)) return unread;
  const values = [...stages.map(String), "default"].flatMap((stage) => [
    selectPath(service, ["stages", stage, "params", name]),
    selectPath(service, ["params", stage, name]),
  ]);
  return values.find((each) => each !== undefined) ?? ("app" in service ? unread : undefined);
}

function selectPath(service: JsonObject, path: readonly string[]): unknown {
  let value: unknown = service;
  for (const name of path) {
    if (isUnresolved(value)) return unread;
    value =
      typeof value === "object" && value !== null && Object.hasOwn(value, name)
        ? (value as JsonObject)[name]
        : undefined;
  }
  return value ?? undefined;
}

function lookUpSource(source: string, scope: Scope): unknown {
  const { service, parameters, note } = scope;
  if (/^(["']).*\1$/.test(source)) return source.slice(1, -1);
  if (/^\d+$/.test(source)) return Number(source);
  if (source === "true" || source === "false") return source === "true";
  const parameter = toParameterName(source);
  // A placeholder without a source belongs to CloudFormation, as in "${AWS::Region}".
  const isSettable = /^(?!self:)[a-z]\w*(?:\(|:(?!:))/.test(source);
  if (isSettable) scope.names.add(parameter);
  if (isSettable && Object.hasOwn(parameters, parameter)) return parameters[parameter];
  const { stage = "dev", region = "us-east-1" } = asObject(service.provider);
  const assume = (value: unknown): unknown => {
    if (!isUnresolved(value)) note(describeDefault(source, value));
    return value;
  };
  if (source === "sls:stage" || source === "self:provider.stage") return assume(stage);
  if (source === "aws:region" || source === "self:provider.region") return assume(region);
  if (source.startsWith("param:")) return lookUpParameter(source.slice("param:".length), scope);
  if (source.startsWith("env:")) return isOn(service.useDotenv) ? unread : undefined;
  if (!source.startsWith("self:"))
    return isSettable && !source.startsWith("opt:") ? unread : undefined;
  const value = selectPath(service, source.slice("self:".length).split("."));
  if (value !== unread) return value;
  // The rest of the path is in another file, so a fallback would be a guess.
  scope.external.add(source);
  return `\${${source}}`;
}
