/** Summarizes a comparison in one sentence per distinct behavior. */

import { lowerFirst } from "../../properties/outcome/findings.ts";
import { describeCaseOutcome, formatHeadline } from "../../properties/outcome/outcome.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../statistics/collections.ts";
import { findCheckLabel, listCheckNames } from "./check-names.ts";

/**
 * Returns one sentence for each of the scenario's checks, followed by one sentence for each
 * distinct behavior. Databases that behaved the same share a sentence.
 */
export function summarizeComparison({ systems }: Comparison): readonly string[] {
  const behaviorSentences = [...groupBy(systems, describeBehavior)].map(
    ([behavior, group]) => `${joinWithAnd(group.map(({ name }) => name))}: ${behavior}.`,
  );
  return [
    ...listCheckNames(systems).flatMap((name) => describeCheck(name, systems)),
    ...behaviorSentences,
  ];
}

/** For example, "No lost updates: violated on cassandra:ONE." */
function describeCheck(name: string, systems: readonly ComparedSystem[]): readonly string[] {
  const listSystemsWithVerdict = (targetVerdict: string) =>
    systems
      .filter(({ checks }) =>
        checks.some((one) => one.name === name && one.verdict === targetVerdict),
      )
      .map((system) => system.name);
  const [holding, broken] = [listSystemsWithVerdict("holds"), listSystemsWithVerdict("broken")];
  if (holding.length + broken.length === 0) return [];
  const label = findCheckLabel(systems, name);
  const sentence = `${label[0]!.toUpperCase()}${label.slice(1)}`;
  if (broken.length === 0) return [`${sentence}: not violated on any database in this run.`];
  const names = systems
    .filter((system) => broken.includes(system.name))
    .map((system) => `${system.name}${describeAssumption(system, name)}`);
  return [`${sentence}: violated on ${joinWithAnd(names)}.`];
}

const describeAssumption = ({ control }: ComparedSystem, check: string): string =>
  control?.decides.includes(check) ? ` (assuming ${control.setting}=${control.assumed})` : "";

const describeBehavior = (system: ComparedSystem): string =>
  system.notComparable === undefined
    ? lowerFirst(formatHeadline(describeCaseOutcome(system.result!)))
    : `not compared, because ${system.notComparable}`;
