/** Formats the JSON of requests and responses for people, with attribute values unwrapped. */

import { isObject } from "../../scenarios/inputs/parsing.ts";

/** Control characters, line separators and bidirectional formatting characters. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for.
const unprintable = /[\u0000-\u001f\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;

/** Replaces each character that could manipulate a terminal with its escape sequence. */
export const escapeControls = (text: string): string =>
  text.replaceAll(
    unprintable,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

export const truncate = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;

/** Limits each string and list, so that one large value does not push out the fields after it. */
const maxStringLength = 300;
const maxEntries = 25;

/** The fields that hold a map of attribute values, or a list of such maps. */
const itemFields = new Set([
  "Attributes",
  "ExclusiveStartKey",
  "ExpressionAttributeValues",
  "Item",
  "Items",
  "Key",
  "Keys",
  "LastEvaluatedKey",
  "NewImage",
  "OldImage",
]);

/** Formats the value of a field of a request or response. Invalid input is shown as it was sent. */
export function formatField(name: string, value: unknown, depth = 0): string {
  if (depth > 40) return "…";
  if (Array.isArray(value)) return formatList(value, (each) => formatField(name, each, depth + 1));
  if (!isObject(value)) return formatScalar(value);
  if (name === "Parameters") return formatAttribute(value, depth);
  if (itemFields.has(name)) return formatMap(value, (_, each) => formatAttribute(each, depth));
  return formatMap(value, (key, each) =>
    // BatchGetItem lists the items under the name of each table.
    formatField(name === "Responses" && Array.isArray(each) ? "Items" : key, each, depth + 1),
  );
}

function formatAttribute(attribute: unknown, depth: number): string {
  const entries = isObject(attribute) && depth <= 40 ? Object.entries(attribute) : [];
  const [type, value] = entries.length === 1 ? entries[0]! : [];
  const nested = (each: unknown): string => formatAttribute(each, depth + 1);
  if (type === "S" && typeof value === "string") return formatScalar(value);
  if (type === "N" && typeof value === "string" && /^[-+.\deE]{1,60}$/.test(value)) return value;
  if (type === "B" && typeof value === "string") return `binary ${formatScalar(value)}`;
  if (type === "BOOL" && typeof value === "boolean") return String(value);
  if (type === "NULL" && value === true) return "null";
  if (type === "L" && Array.isArray(value)) return formatList(value, nested);
  if (type === "M" && isObject(value)) return formatMap(value, (_, each) => nested(each));
  if ((type === "SS" || type === "NS" || type === "BS") && Array.isArray(value))
    return `set ${formatList(value, (each) => nested({ [type[0]!]: each }))}`;
  return formatField("", attribute, depth + 1);
}

const formatScalar = (value: unknown): string =>
  typeof value === "string"
    ? escapeControls(JSON.stringify(truncate(value, maxStringLength)))
    : String(value);

const formatList = (values: readonly unknown[], format: (value: unknown) => string): string =>
  `[${joinEntries(values, format)}]`;

const formatMap = (map: object, format: (key: string, value: unknown) => string): string =>
  `{${joinEntries(Object.entries(map), ([key, value]) => `${formatName(key)}: ${format(key, value)}`)}}`;

/** Quotes a name unless it is unambiguous without quotes. */
export const formatName = (name: string): string =>
  /^[#:]?[\w.-]{1,255}$/.test(name) ? name : formatScalar(name);

function joinEntries<Entry>(entries: readonly Entry[], format: (entry: Entry) => string): string {
  const rest = entries.length > maxEntries ? [`… ${entries.length - maxEntries} more`] : [];
  return [...entries.slice(0, maxEntries).map(format), ...rest].join(", ");
}
