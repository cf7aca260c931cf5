/** Evaluates the variables of a Serverless Framework service. */

import { asObject, isObject, type JsonObject } from "../parsing.ts";
import type { TemplateContext } from "./intrinsic-functions.ts";
import { type AddNote, type Note, noteAssumed } from "./notes.ts";
import { regionParameter } from "./parameters.ts";
import type { IncludeLoader } from "./serverless-includes.ts";
import { listPlugins } from "./serverless-plugins.ts";
import {
  describeDefault,
  isFalse,
  isOn,
  isOpaqueField,
  isUnresolved,
  quote,
} from "./table-resource.ts";

/**
 * A file that a service includes has variables that only the service defines. This replaces those
 * that `--parameter` sets, and returns the names that it can set.
 */
export function applyIncludeParameters(
  written: JsonObject,
  { parameters, budget }: TemplateContext,
) {
  const names = new Set<string>();
  function replace(text: string, depth: number): string {
    const replaced = text.replaceAll(innermostVariable, (original, sources: string) => {
      const source = sources.split(",")[0]!.trim();
      if (!hasSource(source)) return original;
      const aliases = [toParameterName(source), source];
      for (const name of aliases) names.add(name);
      const given = aliases.find((name) => Object.hasOwn(parameters, name));
      return given === undefined ? original : parameters[given]!;
    });
    budget.check("size", replaced.length - text.length);
    return replaced === text || depth > maxDepth ? replaced : replace(replaced, depth + 1);
  }
  if (Object.keys(parameters).length === 0) return { document: written, names };
  // YAML aliases share their values, so each is converted once.
  const converted = new Map<object, unknown>();
  function convert(value: unknown): unknown {
    if (typeof value === "string") return replace(value, 0);
    if (typeof value !== "object" || value === null) return value;
    if (!converted.has(value)) {
      const entries = Object.entries(value).map(([name, each]) => [name, convert(each)] as const);
      const copy = Array.isArray(value)
        ? entries.map(([, each]) => each)
        : Object.fromEntries(entries);
      converted.set(value, copy);
    }
    return converted.get(value);
  }
  return { document: asObject(convert(written)), names };
}

/** A placeholder without a source belongs to CloudFormation, as in "${AWS::Region}". */
const hasSource = (source: string): boolean => /^[a-z]\w*(?:\(|:(?!:))/.test(source);

/** The sources of variables that the command line or the environment of a deployment sets. */
const externalSource = /\b(?:opt:|param:|env:|sls:(?=stage\b)|aws:(?=region\b))([\w-]+)/g;

export const listVariables = (value: unknown): readonly string[] =>
  [...JSON.stringify(value).matchAll(externalSource)].map(([, name]) => name!);

export interface Scope extends TemplateContext {
  readonly service: JsonObject;
  readonly loadInclude: IncludeLoader;
  /** The files next to the service. */
  readonly fileNames: readonly string[];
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
export const substituteVariables = (value: unknown, scope: Scope, depth: number): unknown =>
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
    if (
      scope.active.includes(sources) &&
      /^(?:file\(|self:(?!provider\.(stage|region)$))/.test(sources)
    )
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

/** Replaces a value that is one variable, but not the variables inside the result. */
export function expandVariable(value: unknown, outer: Scope): unknown {
  if (typeof value !== "string" || outer.active.includes(value)) return value;
  const [, inner] = /^\$\{(.*)\}$/s.exec(value) ?? [];
  if (inner === undefined) return value;
  const scope = { ...outer, active: [...outer.active, value] };
  return scope.budget.step(() => {
    const sources = String(substituteVariables(inner, scope, 0));
    if (isUnresolved(sources)) return value;
    return expandVariable(lookUpVariable(sources, scope) ?? value, scope);
  });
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
  const cause = source.startsWith("env:") ? ", which a .env file may set" : "";
  return {
    ...noteAssumed(
      source,
      `The file does not resolve ${source}${cause}, so its fallback is assumed.`,
    ),
    missing: `the value of ${source} (${flag})`,
  };
}

/** Other sources, such as "ssm:/app/units", are set by their whole text. */
function toParameterName(source: string): string {
  const [[external, name] = []] = source.matchAll(externalSource);
  return external === source ? name! : source;
}

export const hasStages = ({ stages, params }: JsonObject): boolean =>
  [stages, params].some(
    (section) =>
      isUnresolved(section) || Object.keys(asObject(section)).some((stage) => stage !== "default"),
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
    selectPath(service, ["stages", stage, "params", name], scope),
    selectPath(service, ["params", stage, name], scope),
  ]);
  return values.find((each) => each !== undefined) ?? ("app" in service ? unread : undefined);
}

/**
 * Version 4 loads `.env` and `.env.STAGE` unless `useDotenv` is false, and earlier versions only if
 * it is true. These files hold secrets, so they are never read.
 */
function mayLoadDotenv(scope: Scope): boolean {
  const { service, fileNames, active } = scope;
  if (isOn(service.useDotenv) || listPlugins(service).some((name) => /dotenv/i.test(name)))
    return true;
  const isEarlierVersion =
    /^(?:[\^~=]?\s*[123](?![\d])[^|]*|[^|]*<\s*(?:[123]\b[^|]*|4(?:\.0)*))$/.test(
      String(service.frameworkVersion),
    );
  if (isFalse(service.useDotenv) || isEarlierVersion) return false;
  if (fileNames.includes(".env")) return true;
  const stages = fileNames.flatMap(
    (name) => /^\.env\.(?!(?:example|sample|template)$)(.+)/.exec(name)?.[1] ?? [],
  );
  // The file of a stage cannot select that stage.
  if (stages.length === 0 || active.some((each) => /^sls:stage|^self:provider\.stage/.test(each)))
    return false;
  const stage = substituteVariables(`\${sls:stage}`, scope, 0);
  return isUnresolved(stage) || stages.includes(String(stage));
}

function selectPath(document: unknown, path: readonly string[], scope: Scope): unknown {
  let value = document;
  for (const name of path) {
    if (isUnresolved(value)) {
      value = expandVariable(value, scope);
      if (typeof value !== "object" || isUnresolved(value)) return unread;
    }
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
  // An error quotes the whole source, such as "env:STAGE", so that is a name too.
  const parameter = Object.hasOwn(parameters, source) ? source : toParameterName(source);
  const isSettable = hasSource(source) && !source.startsWith("self:");
  if (isSettable) scope.names.add(parameter);
  if (isSettable && Object.hasOwn(parameters, parameter)) return parameters[parameter];
  const [, file, key] = /^file\(\s*["']?(.*?)["']?\s*\)(?::(.*))?$/.exec(source) ?? [];
  if (file !== undefined) {
    const document = scope.loadInclude(file);
    return document === undefined ? unread : selectPath(document, key ? key.split(".") : [], scope);
  }
  const assume = (name: string, initial: string): unknown => {
    const value = asObject(expandVariable(service.provider, scope))[name] ?? initial;
    if (!isUnresolved(value)) note(describeDefault(source, value));
    return value;
  };
  if (source === "sls:stage" || source === "self:provider.stage") return assume("stage", "dev");
  if (source === "aws:region" || source === "self:provider.region")
    return parameters[regionParameter] ?? assume("region", "us-east-1");
  if (source.startsWith("param:")) return lookUpParameter(source.slice("param:".length), scope);
  if (source.startsWith("env:")) return mayLoadDotenv(scope) ? unread : undefined;
  if (!source.startsWith("self:"))
    return isSettable && !source.startsWith("opt:") ? unread : undefined;
  const value = selectPath(service, source.slice("self:".length).split("."), scope);
  if (value !== unread && value !== undefined && !isUnresolved(value)) return value;
  scope.names.add(source);
  if (Object.hasOwn(parameters, source)) return parameters[source];
  if (value !== unread) return value;
  // The rest of the path is in another file, so a fallback would be a guess.
  scope.external.add(source);
  return `\${${source}}`;
}
