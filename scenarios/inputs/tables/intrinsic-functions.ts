import { findNearestName } from "../../../sim/parts/text/nearest.ts";
import { asObject, isObject, type JsonObject } from "../parsing.ts";
import { type AddNote, noteAssumed } from "./notes.ts";
import {
  isListType,
  type ParameterValues,
  regionParameter,
  splitList,
  stackParameters,
} from "./parameters.ts";
import type { Secrets } from "./secrets.ts";
import { describeDefault, isOn, isOpaqueField, isUnresolved, quote } from "./table-resource.ts";
import type { TemplateBudget } from "./template-budget.ts";

export interface TemplateContext {
  readonly parameters: ParameterValues;
  readonly budget: TemplateBudget;
  readonly secrets: Secrets;
  /** Reports the unread sources behind the value at a path, such as that of a parameter's default. */
  readonly noteSources?: (path: readonly string[], note: AddNote) => void;
}

export interface Resolver {
  resolve(value: unknown): unknown;
  /** Evaluates a condition, given by name or as an expression. */
  isTrue(condition: unknown): boolean;
}

const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/**
 * Resolves the CloudFormation intrinsic functions that the template alone determines: parameters,
 * conditions and mappings. Anything else is left unresolved.
 */
export function createResolver(
  template: JsonObject,
  context: TemplateContext,
  note: AddNote,
): Resolver {
  const { budget } = context;
  let silent: Resolver | undefined;
  const resolve = (value: unknown): unknown => budget.step(() => resolveOnce(value));
  const isTrue = createConditionEvaluator(template, resolve, context, note);

  const functions: Readonly<Record<string, (argument: unknown) => unknown>> = {
    Ref: (name) => resolveRef(template, context, String(name), note),
    "Fn::If": (argument) => {
      const [condition, one, other] = asList(argument);
      return resolve(isTrue(condition) ? one : other);
    },
    "Fn::FindInMap": (argument) => {
      const keys = asList(argument).map(resolve);
      const [map, first, second] = keys.map(String);
      const found = asObject(asObject(asObject(template.Mappings)[map!])[first!])[second!];
      context.noteSources?.(["Mappings", map!, first!, second!], note);
      return found === undefined ? { "Fn::FindInMap": keys } : found;
    },
    "Fn::Select": (argument) => {
      const [position, list] = asList(argument).map(resolve);
      return (
        (Array.isArray(list) ? list[Number(position)] : undefined) ?? {
          "Fn::Select": [position, list],
        }
      );
    },
    "Fn::Split": (argument) => {
      const [delimiter, text] = asList(argument).map(resolve);
      return typeof text === "string" && !isUnresolved(text)
        ? text.split(String(delimiter))
        : { "Fn::Split": [delimiter, text] };
    },
    "Fn::Sub": (argument) => {
      const [text, variables] = Array.isArray(argument) ? argument : [argument];
      return String(text).replaceAll(/\$\{([^!${}][^${}]*)\}/g, (written, padded: string) => {
        const name = padded.trim();
        const value = budget.read(resolve(asObject(variables)[name] ?? { Ref: name }));
        return isObject(value) || value === undefined ? written : String(value);
      });
    },
    "Fn::Join": (argument) => {
      const [delimiter, parts] = asList(argument);
      const values = resolve(parts);
      budget.check("size", asList(values).length * String(delimiter).length);
      return Array.isArray(values) && !values.some(isObject)
        ? values.join(String(delimiter))
        : { "Fn::Join": [delimiter, values] };
    },
  };

  function resolveOnce(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(resolve).filter((each) => each !== undefined);
    if (!isObject(value)) return value;
    const entries = Object.entries(value);
    const [name = "", argument] = entries.length === 1 ? entries[0]! : [];
    if (Object.hasOwn(functions, name)) return budget.read(functions[name]!(budget.read(argument)));
    return Object.fromEntries(
      entries
        .map(([each, child]) => [each, resolveField(each, child)])
        .filter(([, child]) => child !== undefined),
    );
  }

  function resolveField(name: string, value: unknown): unknown {
    if (!isOpaqueField(name)) return resolve(value);
    silent ??= createResolver(template, { ...context, secrets: new Set() }, () => {});
    return silent.resolve(value);
  }

  return { resolve, isTrue };
}

/** Returns undefined for "AWS::NoValue", which removes its property. */
function resolveRef(
  template: JsonObject,
  { parameters: given, secrets, noteSources }: TemplateContext,
  name: string,
  note: AddNote,
): unknown {
  if (name === "AWS::NoValue") return undefined;
  const parameter = stackParameters.includes(name) ? {} : asObject(template.Parameters)[name];
  if (parameter === undefined) return name in asObject(template.Resources) ? name : { Ref: name };
  const { Type, Default, NoEcho } = asObject(parameter);
  const convert = (written: unknown): unknown => {
    const value = isListType(Type) ? splitList(written) : written;
    if (isOn(NoEcho)) secrets.add(value);
    return value;
  };
  if (Object.hasOwn(given, name)) return convert(given[name]);
  // The default of such a parameter is a path in Parameter Store, not the value.
  if (Default === undefined || String(Type).startsWith("AWS::SSM::")) return { Ref: name };
  noteSources?.(["Parameters", name, "Default"], note);
  note(describeDefault(name, convert(Default), isOn(NoEcho)));
  return convert(Default);
}

function createConditionEvaluator(
  template: JsonObject,
  resolve: Resolver["resolve"],
  { budget, noteSources }: TemplateContext,
  note: AddNote,
) {
  const results = new Map<string, boolean | undefined>();
  const evaluate = (written: unknown): boolean =>
    budget.step(() => evaluateOnce(budget.read(written)));

  function isTrue(condition: unknown): boolean {
    const name = typeof condition === "string" ? condition : asObject(condition).Condition;
    if (typeof name !== "string") return evaluate(condition);
    if (!results.has(name)) {
      const conditions = asObject(template.Conditions);
      // Without a similar name, the condition may come from another file or a transform.
      const nearest =
        name in conditions ? undefined : findNearestName(name, Object.keys(conditions));
      if (nearest !== undefined)
        budget.reject(`unknown condition ${quote(name)}: did you mean ${nearest}?`);
      noteSources?.(["Conditions", name], note);
      results.set(name, undefined);
      results.set(name, evaluate(conditions[name] ?? name));
    }
    return (
      results.get(name) ??
      budget.reject(`the definition of the condition ${quote(name)} is circular`)
    );
  }

  function evaluateOnce(written: unknown): boolean {
    const [[name, argument] = []] = Object.entries(asObject(written));
    const list = asList(argument);
    if (name === "Fn::Equals") {
      const values = list.map(resolve);
      const [one, other] = values.map((each) => JSON.stringify(normalizeScalar(each)));
      if (one !== other && values.some(isUnresolved)) {
        const open = values.find(isUnresolved);
        const needsRegion = JSON.stringify(open).includes(regionParameter);
        note({
          ...noteAssumed(
            "Conditions",
            `A condition compares ${values.map(quote).join(" with ")}, which the file does not resolve, so they are assumed to differ.`,
          ),
          compared: values,
          missing: needsRegion ? missingRegion : `the value of ${quote(open)} in a condition`,
        });
      }
      return one === other;
    }
    if (name === "Fn::Not") return !isTrue(list[0]);
    if (name === "Fn::And") return list.every(isTrue);
    if (name === "Fn::Or") return list.some(isTrue);
    if (name === "Condition") return isTrue(argument);
    if (typeof written === "boolean") return written;
    note({
      ...noteAssumed(
        "Conditions",
        `A condition is ${quote(written)}, which the file does not resolve, so it is assumed to be false.`,
      ),
      missing: `the value of the condition ${quote(written)}`,
    });
    return false;
  }

  return isTrue;
}

/** Tries the allowed values of each parameter, and the values with which conditions compare it. */
export function findEnablingParameter(
  template: JsonObject,
  context: TemplateContext,
  condition: unknown,
): string | undefined {
  const listComparisons = (value: unknown): readonly (readonly unknown[])[] =>
    Object.entries(typeof value === "object" ? (value ?? {}) : {}).flatMap(([key, child]) =>
      key === "Fn::Equals" ? [asList(child)] : listComparisons(child),
    );
  const comparisons = listComparisons(template.Conditions);
  for (const [name, declaration] of Object.entries(asObject(template.Parameters))) {
    const { AllowedValues, NoEcho } = asObject(declaration);
    const compared = context.budget
      .read(comparisons)
      .filter((pair) => pair.some((each) => asObject(each).Ref === name));
    if (compared.length === 0 || isOn(NoEcho)) continue;
    for (const value of asList(AllowedValues ?? compared.flat())) {
      if (typeof value === "object" || isUnresolved(value)) continue;
      const parameters = { ...context.parameters, [name]: String(value) };
      if (createResolver(template, { ...context, parameters }, () => {}).isTrue(condition))
        return `${name}=${value}`;
    }
  }
  return undefined;
}

const missingRegion = `the Region of the stack (--parameter ${regionParameter}=NAME)`;

/** CloudFormation treats "true" and true as equal. */
const normalizeScalar = (value: unknown): unknown => (isObject(value) ? value : String(value));

/** Returns the template's resources, with each `Fn::ForEach` over a literal list expanded. */
export function expandLoops(resources: unknown, budget: TemplateBudget): JsonObject {
  const entries = Object.entries(asObject(resources)).flatMap(([id, resource]) => {
    const [name, values, body] =
      id.startsWith("Fn::ForEach::") && Array.isArray(resource) ? resource : [];
    if (!Array.isArray(values) || values.some(isObject)) return [[id, resource] as const];
    return values.flatMap((value) =>
      Object.entries(
        expandLoops(bindLoopVariable(body, String(name), String(value), budget), budget),
      ),
    );
  });
  return Object.fromEntries(entries);
}

function bindLoopVariable(
  body: unknown,
  name: string,
  value: string,
  budget: TemplateBudget,
): unknown {
  const replace = (text: string, variable: string, replacement: string): string =>
    text.replaceAll(variable, () => budget.read(replacement));
  const alphanumeric = budget.read(value).replaceAll(/[^A-Za-z0-9]/g, "");
  const bind = (node: unknown): unknown =>
    budget.step(() => {
      if (typeof node === "string")
        return replace(
          replace(budget.read(node), `\${${name}}`, value),
          `&{${name}}`,
          alphanumeric,
        );
      if (Array.isArray(node)) return node.map(bind);
      if (!isObject(node)) return node;
      if (node.Ref === name) return value;
      return Object.fromEntries(Object.entries(node).map(([key, each]) => [bind(key), bind(each)]));
    });
  return bind(body);
}
