import { escapeRegExp } from "../../sim/parts/escape-regexp.ts";

/**
 * Logs and metrics have the real names of a table and its GSIs. Returns a function that converts
 * such a name to the masked one that it fits, and throws a RangeError if that is ambiguous.
 */
export function createNameMasker(names: readonly (string | undefined)[]): (name: string) => string {
  const masks = names.flatMap((masked = "") => {
    const parts = masked.split(/masked-\d+/).map(escapeRegExp);
    // Everything between the first and the last secret is one wildcard, to avoid backtracking.
    return parts.length > 1
      ? { masked, pattern: new RegExp(`^${parts[0]}.+${parts.at(-1)}$`) }
      : [];
  });
  const realNames = new Map<string, string>();
  return (name) => {
    if (masks.length === 0 || names.includes(name)) return name;
    const [match, other] = masks.filter(({ pattern }) => pattern.test(name));
    if (match === undefined) return name;
    if (other !== undefined || (realNames.get(match.masked) ?? name) !== name) {
      throw new RangeError(
        `the name ${match.masked} contains a secret, and several names fit it: export only its data, or pass the output of \`aws dynamodb describe-table\` as --table`,
      );
    }
    realNames.set(match.masked, name);
    return match.masked;
  };
}
