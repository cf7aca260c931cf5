/** Failures that are likely to be one mistake: the same property broke in the same case. */

import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { searchCommand } from "../../run-store/replay-command.ts";
import { replayOf } from "./judge-unit.ts";
import type { Plan, Unit } from "./plan.ts";
import { inOrder } from "./results-file.ts";
import type { Failure, SeedLine } from "./seed-line.ts";

export interface Group {
  readonly kind: "broken" | "unknown" | "crash";
  readonly scenario: string;
  /** Of a crash "": it has neither. */
  readonly case: string;
  readonly property: string;
  /** In how many runs. */
  readonly runs: number;
  /** The first ten. */
  readonly seeds: readonly number[];
  /** Whichever went wrong first in virtual time: the easiest to understand. */
  readonly shortest: Example;
  /** A check that failed nearer to the cause. Absent if this check was the nearest in any run. */
  readonly follows?: string;
}

interface Example {
  readonly seed: number;
  /** Virtual time, µs. */
  readonly at: number;
  readonly reason: string;
  readonly replay: string;
  /** The faults that guided search chose for it. */
  readonly faults?: readonly FaultSpec[];
}

const mostSeeds = 10;

/** Failures come before unknown results, causes before consequences, and short examples before long ones. */
export function groupsOf(plan: Plan, lines: readonly SeedLine[]): readonly Group[] {
  const groups = new Map<string, Group>();
  for (const line of inOrder(lines)) {
    for (const failure of failuresOf(line)) {
      const id = groupId(line.scenario, failure);
      groups.set(id, withFailure(groups.get(id), line, failure, plan));
    }
  }
  return [...groups.values()].sort(byImportance);
}

type Found = Failure & Pick<Group, "kind">;

/** The same for all failures of a group. */
export const groupId = (
  scenario: string,
  { kind, case: inCase, property }: Pick<Group, "kind" | "case" | "property">,
): string => JSON.stringify([scenario, kind, inCase, property]);

export function failuresOf({ broken, unknown, crash }: SeedLine): readonly Found[] {
  return [
    ...(crash === undefined
      ? []
      : [{ kind: "crash" as const, case: "", property: crash, reason: crash, at: 0 }]),
    ...broken.map((failure) => ({ kind: "broken" as const, ...failure })),
    ...unknown.map((failure) => ({ kind: "unknown" as const, ...failure })),
  ];
}

function withFailure(
  known: Group | undefined,
  { scenario, seed, faults, broken }: SeedLine,
  { kind, case: inCase, property, reason, at }: Found,
  plan: Plan,
): Group {
  const before = known?.shortest;
  const example = {
    seed,
    at,
    reason,
    replay: commandFor({ scenario, seed }, plan),
    ...(faults === undefined ? {} : { faults }),
  };
  const seeds = known?.seeds ?? [];
  const nearest = broken.find((each) => each.case === inCase)?.property;
  const isConsequence = kind === "broken" && nearest !== property;
  const follows = known === undefined ? nearest : known.follows;
  return {
    kind,
    scenario,
    case: inCase,
    property,
    runs: (known?.runs ?? 0) + 1,
    seeds: seeds.length < mostSeeds ? [...seeds, seed] : seeds,
    shortest: before !== undefined && before.at <= at ? before : example,
    ...(isConsequence && follows !== undefined && { follows }),
  };
}

/** Faults that were searched for are found by the same search; its shrunk file has them too. */
export const commandFor = (unit: Unit, { scenarios, seeds, manner, guided }: Plan): string =>
  guided
    ? searchCommand(scenarios, { first: seeds.first, last: unit.seed }, manner)
    : replayOf(unit, manner);

const kinds: readonly Group["kind"][] = ["crash", "broken", "unknown"];

const byImportance = (one: Group, other: Group): number =>
  kinds.indexOf(one.kind) - kinds.indexOf(other.kind) ||
  Number(one.follows !== undefined) - Number(other.follows !== undefined) ||
  one.shortest.at - other.shortest.at ||
  other.runs - one.runs;
