import type {
  CheckOutcome,
  CheckResult,
  ComparedSystem,
} from "../../properties/results/comparison-result.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";

export const listCheckNames = (systems: readonly ComparedSystem[]): readonly string[] => [
  ...new Set(systems.flatMap(({ checks }) => checks.map(({ name }) => name))),
];

export const findCheckLabel = (systems: readonly ComparedSystem[], name: string): string =>
  getCheckLabel(
    systems.flatMap(({ checks }) => checks).find((each) => each.name === name) ?? { name },
  );

/** Returns a system's outcome of a check or of "linearizable", or undefined if it was not run. */
export function findCheck(system: ComparedSystem, name: string): CheckOutcome | undefined {
  if (system.notComparable !== undefined) return undefined;
  return name === "linearizable"
    ? system.linearizable
    : system.checks.find((each) => each.name === name);
}

/** A passed check counts as guaranteed only if the outcome says so. */
export const getCheckResult = ({ result, verdict }: CheckOutcome): CheckResult =>
  result ?? ({ holds: "not-seen", broken: "violated", unknown: "unknown" } as const)[verdict];

/** True if the configuration promises the property, whatever this run showed. */
export const isPromised = ({ result, notGuaranteed }: CheckOutcome): boolean =>
  result !== undefined && result !== "not-seen" && notGuaranteed === undefined;

const checkResultLabels: Readonly<Record<CheckResult, string>> = {
  guaranteed: "guaranteed",
  violated: "violated",
  "not-seen": "none seen",
  unknown: "unknown",
};

/** Formats a result. An asterisk marks a violation that depends on an assumption. */
export const formatCheckResult = (
  { control }: ComparedSystem,
  name: string,
  outcome: CheckOutcome,
): string =>
  `${checkResultLabels[getCheckResult(outcome)]}${control?.decides.includes(name) ? "*" : ""}`;

export const checkResultLegend =
  '"Guaranteed" means promised at these settings and checked. "None seen" means that this run had no violation, but that one is possible.';
