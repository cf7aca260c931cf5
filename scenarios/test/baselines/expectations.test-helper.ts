import type { Property } from "../../../properties/contracts/property.ts";
import type { Scenario } from "../../engine/scenario.ts";

/** One line per expectation, with its case and its limits. */
export const listExpectations = ({ cases }: Scenario): readonly string[] =>
  cases.flatMap(({ system, name, expect, breaksInvariants = {} }) =>
    [
      ...expect.map(
        ({ expected, property }) => `${expected} ${property.name}${formatLimits(property)}`,
      ),
      ...Object.keys(breaksInvariants).map((invariant) => `broken ${invariant}`),
    ].map((line) => `${system.name}${name === undefined ? "" : `, ${name}`}: ${line}`),
  );

/** A bound on a metric is part of its name. Other checks give their limits in their statement. */
function formatLimits(property: Property): string {
  if (property.kind === "figure") return "";
  if (property.kind === "sometimes") return ` [${property.times}]`;
  const numbers = property.statement.match(/\d+(\.\d+)?/g);
  return numbers === null ? "" : ` [${numbers.join(", ")}]`;
}

/** Lists stored expectations that were removed or changed, and failures that are newly expected. */
export const findWeakened = (
  stored: readonly string[],
  current: readonly string[],
): readonly string[] => [
  ...stored.filter((line) => !current.includes(line)),
  ...current.filter((line) => line.includes(": broken ") && !stored.includes(line)),
];
