/**
 * A value in either EDN or JSON. A keyword becomes its name without the colon, so `:x` equals "x".
 * Sets become lists, and integers beyond 2^53 become strings of digits.
 */
export type Datum = null | boolean | number | string | readonly Datum[] | DatumMap;

/** A map whose entries are in file order. */
export type DatumMap = ReadonlyMap<Datum, Datum>;

/** Parses an integer without losing precision. An unsafe integer stays a string. */
export function parseExactInteger(digits: string): number | string {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits;
}

export const isList = (datum: Datum | undefined): datum is readonly Datum[] => Array.isArray(datum);

export const isMap = (datum: Datum | undefined): datum is DatumMap => datum instanceof Map;

/** Formats a datum as EDN. Equal data give equal text, so the result can also serve as a key. */
export function formatEdn(datum: Datum): string {
  if (datum === null) return "nil";
  if (isList(datum)) return `[${datum.map(formatEdn).join(" ")}]`;
  if (!isMap(datum)) return typeof datum === "string" ? JSON.stringify(datum) : String(datum);
  const entries = [...datum].map(([key, value]) => `${formatEdn(key)} ${formatEdn(value)}`);
  return `{${entries.sort((one, other) => (one < other ? -1 : 1)).join(", ")}}`;
}
