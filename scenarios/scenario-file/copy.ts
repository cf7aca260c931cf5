/** Makes the copy of a scenario file that a user goes on to edit. */

import {
  type Alias,
  CST,
  type Document,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type Node,
  parseDocument,
  visit,
  type YAMLMap,
} from "yaml";
import { isColumnName } from "../../properties/outcome/case-cells.ts";
import { toStandardCheck } from "../../properties/results/check-aliases.ts";
import { asObject, isObject, type JsonObject, tryParseJson } from "../inputs/parsing.ts";
import { invariantNames } from "./expect/check-systems.ts";
import { findBoundedMetric } from "./expect/metrics.ts";

/**
 * A demonstration's answer, case notes, bounds and expected failures describe only its own setup, so
 * the copy has none, and no control run either. Any other file is returned as it is.
 *
 * @param text a valid scenario file
 */
export function copyScenarioFile(text: string): string {
  const { document, original } = parseForEditing(text);
  if (!original.demonstration) return text;
  const listKey = original.cases === undefined ? "systems" : "cases";
  const runs = toList(original[listKey]);
  const sound = runs.filter((run) => !isControlRun(run, original));
  // A file needs at least one run.
  const kept = sound.length > 0 ? sound : runs;
  const positions = runs.map((run) => (kept.includes(run) ? kept.indexOf(run) : undefined));

  const { answer: _, ...rest } = original;
  const remaining = kept.length < runs.length ? { ...rest, [listKey]: kept } : rest;
  const copy = repairReferences(keepHolds(remaining), listKey, positions);
  if (isSame(copy, original)) return text;
  if (tryParseJson(text) !== undefined) return `${JSON.stringify(copy, undefined, 2)}\n`;

  const targets = resolveAliases(document);
  const list = document.get(listKey);
  if (isSeq(list)) {
    if (positions[0] === undefined) list.commentBefore = null;
    list.items = list.items.filter((_, index) => positions[index] !== undefined);
  }
  const before = isSeq(list) ? { ...original, ...remaining } : original;
  return formatEdited(document, before, copy, targets);
}

/** Returns a file with other data, and with the comments and style of its unchanged parts. */
export function rewriteScenarioFile(text: string, data: JsonObject): string {
  if (tryParseJson(text) !== undefined) return `${JSON.stringify(data, undefined, 2)}\n`;
  const { document, original } = parseForEditing(text);
  return formatEdited(document, original, data, resolveAliases(document));
}

function parseForEditing(text: string) {
  const document = parseDocument(text.replaceAll("\u00a0", " "), { merge: true });
  return { document, original: document.toJS({ maxAliasCount: -1 }) as JsonObject };
}

function formatEdited(
  document: Document,
  before: JsonObject,
  after: JsonObject,
  targets: ReadonlyMap<Alias, Node>,
): string {
  updateNode(document, document.contents, before, after);
  repairAliases(document, targets);
  return removeListPadding(document.toString({ lineWidth: 0 }));
}

/** The catalog writes `{ a: 1 }` but `[a]`, and the library pads both or neither. */
export function removeListPadding(yaml: string): string {
  const markers: readonly string[] = [CST.DOCUMENT, CST.SCALAR];
  const tokens = [...new Lexer().lex(yaml)].filter((token) => !markers.includes(token));
  const isPadding = (at: number) => tokens[at - 1] === "[" || tokens[at + 1] === "]";
  return tokens.filter((token, at) => token !== " " || !isPadding(at)).join("");
}

const toList = (value: unknown): readonly unknown[] => (value === undefined ? [] : [value].flat());
const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

const listChecks = (names: unknown): readonly string[] =>
  isObject(names) ? Object.keys(names) : toList(names).map(String);

/** Lists a mapping that can have an `expect`, and all such mappings inside it. */
const listScopes = (scope: unknown): readonly JsonObject[] =>
  isObject(scope)
    ? [scope, ...[scope.systems, scope.system, scope.cases].flatMap(toList).flatMap(listScopes)]
    : [];

const listExpected = (scopes: readonly JsonObject[], key: "holds" | "violated") =>
  scopes.flatMap(({ expect }) => listChecks(asObject(expect)[key])).map(toStandardCheck);

const hasKey = (value: unknown, key: string): boolean =>
  typeof value === "object" &&
  value !== null &&
  (Object.hasOwn(value, key) || Object.values(value).some((each) => hasKey(each, key)));

/** An injected bug or a broken invariant would fail the run once nothing expects the failure. */
function isControlRun(run: unknown, { expect }: JsonObject): boolean {
  const scopes = [{ expect }, ...listScopes(run)];
  return (
    (hasKey(run, "bug") && hasKey(scopes, "violated")) ||
    listExpected(scopes, "violated").some((name) => invariantNames.includes(name))
  );
}

/**
 * Keeps the expectations that have no number. If an inner scope expects a shared check to fail, the
 * check moves to the other inner scopes.
 */
function keepHolds(scope: JsonObject, inherited: readonly string[] = []): JsonObject {
  const { holds, survives } = asObject(scope.expect);
  const own = listChecks(holds);
  const overridden = [...own.map(toStandardCheck), ...listExpected([scope], "violated")];
  const all = [...inherited.filter((name) => !overridden.includes(toStandardCheck(name))), ...own];
  const violated = listExpected(listScopes(scope), "violated");
  const moved = all.filter((name) => violated.includes(toStandardCheck(name)));
  const held = all.filter((name) => !moved.includes(name));
  const expect = {
    ...(held.length > 0 && { holds: isSame(held, own) ? holds : held }),
    ...(survives !== undefined && { survives }),
  };
  const updateInner = (inner: unknown, checks: readonly string[]): unknown => {
    if (Array.isArray(inner)) return inner.map((each) => updateInner(each, checks));
    if (isObject(inner)) return keepHolds(inner, checks);
    return inner && checks.length > 0 ? { system: inner, expect: { holds: checks } } : inner;
  };
  return withValues(scope, {
    expect: Object.keys(expect).length > 0 ? expect : undefined,
    systems: updateInner(scope.systems, scope.cases === undefined ? moved : []),
    system: isObject(scope.system) ? updateInner(scope.system, moved) : scope.system,
    cases: updateInner(scope.cases, moved),
  });
}

/** Keeps the order of the keys, and removes those whose value is undefined. */
const withValues = (mapping: JsonObject, values: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries({ ...mapping, ...values }).filter(([, value]) => value !== undefined),
  );

/** Maps the entries of a mapping or the items of a list. Returns undefined if none is left. */
function mapEntries(value: unknown, map: (item: unknown, key: string) => unknown): unknown {
  if (!isObject(value)) {
    const items = toList(value).flatMap((item) => toList(map(item, String(item))));
    if (isSame(items, toList(value))) return value;
    return items.length === 0 ? undefined : Array.isArray(value) ? items : items[0];
  }
  const entries = Object.entries(value).map(([key, item]) => [key, map(item, key)]);
  const mapped = withValues({}, Object.fromEntries(entries));
  return Object.keys(mapped).length > 0 || entries.length === 0 ? mapped : undefined;
}

/** @param positions the new position of each run in the list, or undefined if it was removed */
function repairReferences(
  file: JsonObject,
  listKey: string,
  positions: readonly (number | undefined)[],
): JsonObject {
  const movePath = (path: string): string | undefined => {
    const [root, position, ...steps] = path.split(".");
    if (path.split(".").includes("expect")) return undefined;
    if (root !== listKey || position === undefined) return path;
    const moved = positions[Number(position)];
    return moved === undefined ? undefined : [root, moved, ...steps].join(".");
  };
  const controls = mapEntries(file.controls, (control) => {
    const set = mapEntries(asObject(control).set, (_, path) => movePath(path));
    return set && { ...asObject(control), set };
  });
  const removed = Object.keys(asObject(file.controls)).filter((it) => !asObject(controls)[it]);
  const cases = mapEntries(file.cases, (each) => {
    const placeholders = String(asObject(each).label).match(/(?<=\{)[\w.-]+/g) ?? [];
    const isStale = placeholders.some((name) => removed.includes(name));
    return withValues(asObject(each), { note: undefined, ...(isStale && { label: undefined }) });
  });
  const vary = Object.entries(asObject(file.vary))
    .map(([path, values]) => [movePath(path), values])
    .filter(([path]) => path !== undefined);

  const names = toList(cases).map((each) => asObject(each).name);
  const keepCase = (name: unknown) =>
    names.includes(name) || !positions.includes(undefined) ? name : undefined;
  const { compared } = asObject(file.demonstration);
  const demonstration =
    typeof compared === "string"
      ? mapEntries(file.demonstration, (value, key) =>
          key === "compared" ? keepCase(value) : value,
        )
      : file.demonstration;

  const held = listExpected(listScopes(file), "holds");
  // Results call the check of strong reads "linearizable" too.
  const checks = held.includes("strong-reads-linearizable") ? [...held, "linearizable"] : held;
  const isShown = (name: string) =>
    checks.includes(toStandardCheck(name)) ||
    isColumnName(name) ||
    findBoundedMetric(toStandardCheck(name).split(".").at(-1)!) !== undefined;
  const keepShown = (value: unknown, name: string) =>
    name.split("|").every(isShown) ? value : undefined;
  return withValues(file, {
    cases,
    controls,
    vary: vary.length > 0 ? Object.fromEntries(vary) : undefined,
    headline: mapEntries(file.headline, keepCase),
    metrics: mapEntries(file.metrics, keepShown),
    labels: mapEntries(file.labels, keepShown),
    demonstration: demonstration ?? true,
  });
}

/**
 * Returns a node with the new value, and with the comments and style of the unchanged parts. An
 * alias must keep its value, so a node that changes loses its anchor.
 */
function updateNode(document: Document, node: unknown, before: unknown, after: unknown): unknown {
  if (isSame(before, after)) return node;
  if (isSeq(node) && Array.isArray(after) && after.length === node.items.length) {
    const old = toList(before);
    node.items = node.items.map((item, at) => updateNode(document, item, old[at], after[at]));
  } else if (isMap(node) && isObject(after)) updateMapping(document, node, asObject(before), after);
  else {
    const created = document.createNode(after, { flow: true, aliasDuplicateObjects: false });
    const comment = isScalar(node) && isScalar(created) ? node.comment : undefined;
    return Object.assign(created, { comment });
  }
  delete node.anchor;
  return node;
}

function updateMapping(document: Document, node: YAMLMap, before: JsonObject, after: JsonObject) {
  const getKey = ({ key }: { readonly key: unknown }) => String(isScalar(key) ? key.value : key);
  const [first] = node.items;
  // This also removes a merge key, whose values are then added one by one.
  node.items = node.items.filter((pair) => Object.hasOwn(after, getKey(pair)));
  for (const [key, value] of Object.entries(after)) {
    const pair = node.items.find((each) => getKey(each) === key);
    if (pair === undefined) node.set(key, updateNode(document, undefined, undefined, value));
    else pair.value = updateNode(document, pair.value, before[key], value);
    if (key === "expect" && isScalar(pair?.key) && !isSame(before[key], value))
      pair.key.commentBefore = null;
  }
  // The comment before a nested mapping is that of its first key.
  if (first !== node.items[0]) node.commentBefore = null;
}

/** Returns a copy of the node that each alias stands for, before any node changes. */
function resolveAliases(document: Document): ReadonlyMap<Alias, Node> {
  const targets = new Map<Alias, Node>();
  visit(document, {
    Alias(_, alias) {
      const value: unknown = alias.toJS(document, { maxAliasCount: -1 });
      targets.set(alias, document.createNode(value, { flow: true, aliasDuplicateObjects: false }));
    },
  });
  return targets;
}

/** Replaces each alias whose anchor is gone or has another value now, and removes unused anchors. */
function repairAliases(document: Document, targets: ReadonlyMap<Alias, Node>): void {
  const used = new Set<Node>();
  visit(document, {
    Alias(_, alias) {
      const anchored = alias.resolve(document);
      const target = targets.get(alias)!;
      if (anchored && isSame(anchored.toJS(document, { maxAliasCount: -1 }), target))
        return void used.add(anchored);
      return target;
    },
  });
  visit(document, { Value: (_, node) => void (used.has(node) || delete node.anchor) });
}
