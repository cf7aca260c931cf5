/**
 * Writes the types of a scenario description from docs/scenario.schema.json. They are generated as
 * text because a type that TypeScript derives cannot turn a description into a doc comment.
 */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { root } from "./paths.js";

/** @typedef {Record<string, any>} Schema */

/** @type {Schema} */
const file = JSON.parse(readFileSync(new URL("docs/scenario.schema.json", root), "utf8"));
const target = new URL("scenarios/scenario-file/schema/schema-types.generated.ts", root);

const sharedDefinitions = ["zone", "index", "tenant", "expect"];

const typeByReference = new Map([
  ...sharedDefinitions.map((name) => /** @type {const} */ ([name, `SchemaTypes["${name}"]`])),
  ["settings", 'SchemaTypes["settings"] & SchemaTypes["anySettings"]'],
  ["client", 'SchemaTypes["client"] & SchemaTypes["anySettings"]'],
]);

const toUnion = (/** @type {string[]} */ types) => [...new Set(types)].join(" | ");

/** @returns {string} */
function formatType(/** @type {Schema} */ schema) {
  const { $ref, properties, items, additionalProperties, type, examples } = schema;
  if (schema === file.properties.faults.items)
    return 'SchemaTypes["entry"] | (FaultSpec & SchemaTypes["longForm"])';
  if (schema === file.definitions.expect.properties.metrics)
    return 'SchemaTypes["metrics"] & ExpectedMetrics<keyof SchemaTypes["metrics"]>';
  // A list in a variable without a type annotation has the type string[].
  if (schema === file.properties.randomFaults.properties.kinds.items)
    return `${formatType({ ...schema })} | (string & {})`;
  if ($ref !== undefined) {
    const [, section, name] = $ref.split("/");
    if (section === "properties") return `SchemaTypes["file"]["${name}"]`;
    return typeByReference.get(name) ?? formatType(file.definitions[name]);
  }
  if (properties !== undefined) return formatObject(properties);
  if (schema.allOf?.length === 1) return formatType(schema.allOf[0]);
  if (schema.anyOf !== undefined) return toUnion(schema.anyOf.map(formatType));
  if ("const" in schema) return JSON.stringify(schema.const);
  if (schema.enum !== undefined) return toUnion(schema.enum.map(JSON.stringify));
  if (type === "array") return `readonly (${items ? formatType(items) : "unknown"})[]`;
  if (type === "object") return `Readonly<Record<string, ${formatType(additionalProperties)}>>`;
  if (type === undefined) throw new Error(`no type for the schema ${JSON.stringify(schema)}`);
  // The schema allows a number for any option, but a time needs its unit.
  if (examples?.every((/** @type {string} */ each) => /^[\d.]+(ms|s|min|h|d)$/.test(each)))
    return "string";
  return toUnion([type].flat().map((name) => (name === "integer" ? "number" : name)));
}

/** @returns {string | undefined} */
const findDescription = (/** @type {Schema} */ { description, $ref, anyOf }) =>
  description ??
  ($ref
    ? findDescription(file.definitions[$ref.split("/")[2]])
    : anyOf?.map(findDescription).find(Boolean));

/**
 * @param {Record<string, Schema>} properties
 * @param {(schema: Schema, key: string) => string} formatValue
 * @param {string[]} required
 */
function formatObject(properties, formatValue = formatType, required = []) {
  const members = Object.entries(properties).map(([key, schema]) => {
    const description = findDescription(schema);
    if (description === undefined) throw new Error(`the key ${key} has no description`);
    const examples = schema.examples ? [`Examples: \`${schema.examples.join("`, `")}\`.`] : [];
    const comment = [...description.split("\n"), ...examples].join("\n *\n * ");
    const type = formatValue(schema, key);
    const value = required.includes(key) ? `: ${type}` : `?: ${type} | undefined`;
    return `/** ${comment.replaceAll("*/", "*\\/")} */\nreadonly "${key}"${value};\n`;
  });
  return `{\n${members.join("")}}`;
}

/** Lists the timeline's entries by their action, which is the required key after `at`. */
function listEntries() {
  /** @type {Schema[]} */
  const forms = file.properties.faults.items.anyOf;
  return forms
    .filter(({ required }) => required[0] === "at")
    .map(({ required, properties }) => ({
      action: required[1],
      required,
      properties: { ...properties, at: { description: "When the step starts.", ...properties.at } },
    }));
}

/** One object with the keys of all entries. A key with several meanings lists them by action. */
function formatMergedEntry() {
  const entries = listEntries();
  const keys = new Set(entries.flatMap(({ properties }) => Object.keys(properties)));
  const merged = [...keys].map((key) => {
    const owners = entries.filter(({ properties }) => key in properties);
    const anyOf = owners.map(({ properties }) => properties[key]);
    const texts = anyOf.map(findDescription);
    const isOption = owners.length < entries.length / 2 && owners[0]?.action !== key;
    const lines = [...new Set(texts)].map((text) => {
      const actions = owners.filter((_, index) => texts[index] === text).map((it) => it.action);
      return `${actions.join(", ")}: ${text}`;
    });
    return [key, { anyOf, isOption, description: isOption ? lines.join("\n") : texts[0] }];
  });
  // In a variable without a type annotation, "all", true and 0 are a string, a boolean and a number.
  const formatValue = (/** @type {Schema} */ schema) =>
    formatType(schema)
      .replace('"all" | true', "string | boolean")
      .replace("| 0", schema.isOption ? "| number" : "| 0");
  return formatObject(Object.fromEntries(merged), formatValue, ["at"]);
}

/** The schema has the other names of settings in a pattern such as `^(one|other)$`. */
const formatOtherNames = (/** @type {Schema} */ { patternProperties }) =>
  Object.keys(patternProperties)
    .flatMap((pattern) => pattern.match(/[\w.-]+/g) ?? [])
    .map((name) => `"${name}"`)
    .join(" | ");

/** Of the error counts, which the schema matches by a pattern, only one has a literal type. */
function formatMetrics(/** @type {Schema} */ { properties, patternProperties }) {
  const name = "failedWithoutResponse";
  const pattern = Object.keys(patternProperties).find((each) => new RegExp(each).test(name)) ?? "";
  return formatObject({ ...properties, [name]: patternProperties[pattern] }, () => "unknown");
}

export function compileSchema() {
  const { definitions } = file;
  const longForm = file.properties.faults.items.anyOf.find(
    (/** @type {Schema} */ { required }) => required[0] === "kind",
  );
  const entries = listEntries().map(
    ({ action, properties, required }) =>
      `"${action}": ${formatObject(properties, formatType, required)};`,
  );
  const text = `// Generated from docs/scenario.schema.json. Do not edit.
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { ExpectedMetrics } from "./expected-bounds.ts";

/** The parts of a scenario file. */
export interface SchemaTypes {
file: ${formatType(file)};
${[...typeByReference.keys()].map((name) => `${name}: ${formatType(definitions[name])};`).join("\n")}
anySettings: Readonly<Record<string, string | number | boolean | undefined>>;
otherSettingName: ${formatOtherNames(definitions.settings)};
otherClientName: ${formatOtherNames(definitions.client)};
entry: ${formatMergedEntry()};
metrics: ${formatMetrics(definitions.expect.properties.metrics)};
longForm: ${formatObject(longForm.properties, () => "unknown")};
entries: {\n${entries.join("\n")}\n};
}
`;
  if (!existsSync(target) || readFileSync(target, "utf8") !== text) writeFileSync(target, text);
}
