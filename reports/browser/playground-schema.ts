/** Looks up a position of a scenario file in its JSON Schema, for completions and hover text. */

import { yamlLanguage } from "@codemirror/lang-yaml";
import type { SyntaxNode } from "@lezer/common";

export interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly propertyNames?: Schema;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly pattern?: string;
}

export interface Suggestion {
  readonly label: string;
  readonly description?: string | undefined;
  readonly isKey: boolean;
  /** The text to insert before the cursor, and after it. */
  readonly before: string;
  readonly after: string;
}

/** A schema and its alternatives, with all references resolved. */
type Forms = readonly Schema[];

function listForms(root: Schema, schema: Schema): Forms {
  const [, section, name = ""] = schema.$ref?.split("/") ?? [];
  const inner: Forms = section
    ? [Object(root)[section][name]]
    : (schema.anyOf ?? schema.allOf ?? []);
  return [schema, ...inner.flatMap((each) => listForms(root, each))];
}

const listItemForms = (root: Schema, forms: Forms): Forms =>
  forms.flatMap(({ items }) => (items ? listForms(root, items) : []));

const listValueForms = (root: Schema, forms: Forms, key: string): Forms =>
  forms.flatMap(({ properties = {}, additionalProperties }) => {
    const value = Object.hasOwn(properties, key) ? properties[key] : additionalProperties;
    return typeof value === "object" ? listForms(root, value) : [];
  });

/** Each kind of fault is a form of its own, which the keys of an entry select. */
function selectForms(forms: Forms, keys: readonly string[]): Forms {
  const matching = forms.filter(
    ({ properties }) => properties && keys.every((key) => key in properties),
  );
  return matching.length > 0 ? matching : forms;
}

function readKey(text: string, pair: SyntaxNode): string {
  const key = pair.getChild("Key");
  return key ? text.slice(key.from, key.to).replace(/^["']|["']$/g, "") : "";
}

const listOtherKeys = (text: string, pair: SyntaxNode): readonly string[] =>
  pair
    .parent!.getChildren("Pair")
    .filter(({ from }) => from !== pair.from)
    .map((each) => readKey(text, each));

/** Returns the forms of a node. Those of a pair are the forms of its value. */
function findForms(root: Schema, text: string, node: SyntaxNode | null): Forms {
  if (node === null) return listForms(root, root);
  const outer = findForms(root, text, node.parent);
  if (node.name === "Item") return listItemForms(root, outer);
  if (node.name !== "Pair") return outer;
  return listValueForms(root, selectForms(outer, listOtherKeys(text, node)), readKey(text, node));
}

const findDescription = (forms: Forms) => forms.find((each) => each.description)?.description;

/** Describes the innermost key whose entry contains the node. */
export function describeKey(root: Schema, text: string, node: SyntaxNode) {
  let pair: SyntaxNode | null = node;
  while (pair && pair.name !== "Pair") pair = pair.parent;
  const description = pair && findDescription(findForms(root, text, pair));
  return description ? { key: readKey(text, pair!), description } : undefined;
}

function listValues(forms: Forms): readonly string[] {
  const values = forms.flatMap(({ type, pattern, examples = [], enum: names = [] }) => {
    // The schema has no examples of most times.
    const isTime = pattern && new RegExp(pattern).test("1min") && !new RegExp(pattern).test("min");
    const times = isTime && examples.length === 0 ? ["1s", "5s", "30s", "1min"] : [];
    return [...names, ...examples, ...times, ...(type === "boolean" ? [true, false] : [])];
  });
  return [...new Set(values.filter((each) => typeof each !== "object").map(String))];
}

const suggestValues = (forms: Forms, isFlow: boolean): readonly Suggestion[] =>
  listValues(forms).map((label) => {
    const needsQuotes = /: | #|^[[{]/.test(label) || (isFlow && /[,[\]{}]/.test(label));
    return { label, isKey: false, before: needsQuotes ? JSON.stringify(label) : label, after: "" };
  });

/**
 * Lists the keys that a mapping lacks, the required ones first. A key opens its mapping or list.
 *
 * @param column that of the keys, or undefined inside brackets or braces
 */
function suggestKeys(root: Schema, forms: Forms, present: readonly string[], column?: number) {
  const selected = selectForms(forms, present);
  const keys = new Set([
    ...selected.flatMap(({ required = [] }) => required.slice(0, 2)),
    ...selected.flatMap(({ properties = {} }) => Object.keys(properties)),
    ...selected.flatMap(({ propertyNames }) => propertyNames?.enum?.map(String) ?? []),
  ]);
  const newLine = `\n${" ".repeat((column ?? 0) + 2)}`;
  const openings = {
    object: column === undefined ? [" {", "}"] : [newLine],
    array: column === undefined ? [" [", "]"] : [`${newLine}- `],
  };
  return [...keys]
    .filter((key) => !present.includes(key))
    .map((label): Suggestion => {
      const value = listValueForms(root, selected, label);
      const { type } = value.find((it) => it.properties) ?? value.find((it) => it.type) ?? {};
      const isNested = (type === "object" || type === "array") && listValues(value).length === 0;
      const [opening, after = ""] = isNested ? openings[type] : [" "];
      const description = findDescription(value);
      return { label, description, isKey: true, before: `${label}:${opening}`, after };
    });
}

const enclose = (suggestions: readonly Suggestion[], opening: string, closing = "") =>
  suggestions.map((each) => ({
    ...each,
    before: opening + each.before,
    after: each.after + closing,
  }));

/** Suggests the start of a whole value on one line. */
function suggestInline(root: Schema, forms: Forms, isFlow: boolean): readonly Suggestion[] {
  const own = [...suggestValues(forms, isFlow), ...enclose(suggestKeys(root, forms, []), "{", "}")];
  const items = own.length === 0 ? listItemForms(root, forms) : [];
  return items.length === 0 ? own : enclose(suggestInline(root, items, true), "[", "]");
}

const isInFlow = (node: SyntaxNode | null): boolean =>
  node !== null && (node.name.startsWith("Flow") || isInFlow(node.parent));

const getColumn = (text: string, offset: number): number =>
  offset - text.slice(0, offset).lastIndexOf("\n") - 1;

/** Unfinished YAML has no reliable syntax tree, so a placeholder stands for the typed word. */
function parsePlaceholder(head: string, placeholder: string, tail: string) {
  const text = head + placeholder + tail;
  const node = yamlLanguage.parser.parse(text).resolveInner(head.length, 1);
  return node.name === "Literal" && node.from === head.length ? { text, node } : undefined;
}

/** Suggests what can start a line, an item of a list or an entry in braces. */
function suggestEntries(root: Schema, head: string, tail: string): readonly Suggestion[] {
  const hasColon = tail.startsWith(":");
  const parsed = parsePlaceholder(head, hasColon ? "x" : "x: x", tail);
  if (parsed?.node.parent?.name !== "Key") return [];
  const { text, node } = parsed;
  const pair = node.parent!.parent!;
  const mapping = pair.parent!;
  const column = isInFlow(pair) ? undefined : getColumn(text, pair.from);
  // The parser recovers from a wrong indentation by adding the pair to an outer mapping.
  if (column !== undefined && column !== getColumn(text, mapping.getChild("Pair")!.from)) return [];
  const forms = findForms(root, text, mapping);
  const present = listOtherKeys(text, pair);
  const keys = suggestKeys(root, forms, present, column);
  if (hasColon) return keys.map((each) => ({ ...each, before: each.label, after: "" }));
  // A pair in brackets is a mapping without braces.
  if (column === undefined && !mapping.getChild("{")) return suggestInline(root, forms, true);
  const isNewItem = column !== undefined && present.length === 0 && mapping.parent?.name === "Item";
  return [...(isNewItem ? suggestValues(forms, false) : []), ...keys];
}

/** Returns the suggestions for the word at an offset, and the range that they replace. */
export function suggest(root: Schema, text: string, offset: number) {
  const line = text.slice(offset - getColumn(text, offset), offset);
  const lead = /^.*[\s,[\]{}]/.exec(line)?.[0] ?? "";
  const from = offset - line.length + lead.length;
  const to = offset + /^[\w./%-]*/.exec(text.slice(offset))![0].length;
  const [head, tail] = [text.slice(0, from), text.slice(to)];
  let suggestions: readonly Suggestion[] = [];
  if (/:\s+$/.test(lead)) {
    const parsed = parsePlaceholder(head, "x", tail);
    const forms = parsed ? findForms(root, parsed.text, parsed.node) : [];
    suggestions = suggestInline(root, forms, isInFlow(parsed?.node ?? null));
  } else if (/^[\s-]*$|[,[{]\s*$/.test(lead)) {
    suggestions = suggestEntries(root, head, tail);
    if (suggestions.length === 0 && lead.trim() === "")
      suggestions = enclose(suggestEntries(root, `${head}- `, tail), "- ");
  }
  return { from, to, suggestions };
}
