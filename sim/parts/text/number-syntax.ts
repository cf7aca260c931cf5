/** Matches every finite, non-negative number as JavaScript prints it, such as "0.25" or "1e-7". */
export const numberPattern = "\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?";

/** Outside a range such as "1..5", ".5" and "1." are unambiguous too. */
const wholeText = new RegExp(`^(?:${numberPattern}|\\.\\d+|\\d+\\.)$`);

/** Returns undefined unless the value is a finite, non-negative number, or the text of one. */
export function parseNonNegative(value: string | number): number | undefined {
  // Adding 0 turns -0 into 0.
  const number = typeof value === "number" || wholeText.test(value) ? Number(value) + 0 : -1;
  return number >= 0 && Number.isFinite(number) ? number : undefined;
}

/** Parses a fraction such as 0.3, "0.3" or "30%". */
export function parseShare(value: string | number): number | undefined {
  const input = typeof value === "number" ? value : value.trim();
  const isPercentage = typeof input === "string" && input.endsWith("%");
  const number = parseNonNegative(isPercentage ? input.slice(0, -1).trimEnd() : input);
  const whole = isPercentage ? 100 : 1;
  return number !== undefined && number <= whole ? number / whole : undefined;
}
