import { defineInvariant, type StepChecker } from "../../contracts/invariant.ts";
import type { Invariant, World } from "../../contracts/property.ts";
import { type AnyLogAccessors, type LogAccessors, validateAccessors } from "./log-accessors.ts";
import { LogChecker } from "./log-checker.ts";

const descriptions = {
  electionSafety: {
    name: "election-safety",
    label: "election safety",
    violation: "two leaders in one term",
    statement: "At most one leader is elected in each term.",
  },
  logMatching: {
    name: "log-matching",
    label: "log matching",
    violation: "logs that differ up to a shared entry",
    statement: "Two logs that have the same term at an index are equal up to that index.",
    skipIfNothingChecked: true,
  },
  leaderCompleteness: {
    name: "leader-completeness",
    label: "leader completeness",
    violation: "a leader without a committed entry",
    statement: "A leader's log contains every entry that was committed in an earlier term.",
    skipIfNothingChecked: true,
  },
  stateMachineSafety: {
    name: "state-machine-safety",
    label: "state machine safety",
    violation: "different entries committed at one index",
    statement: "All nodes commit the same entry at each index.",
  },
} as const;

type SafetyProperty = keyof typeof descriptions;

/**
 * Returns the invariants `election-safety`, `log-matching`, `leader-completeness` and
 * `state-machine-safety`, for `checks.invariants` of a protocol. Snapshots are not examined.
 *
 * @throws RangeError for invalid accessors. A run throws one if an accessor returns a wrong type.
 */
export function logInvariants<State, Entry>(
  accessors: LogAccessors<State, Entry>,
): readonly Invariant[] {
  const untyped = accessors as AnyLogAccessors;
  validateAccessors(untyped);
  const declaration = new Error();
  const checkerByRun = new WeakMap<World, LogChecker>();
  return (Object.keys(descriptions) as SafetyProperty[])
    .filter((key) => key !== "logMatching" || accessors.entryTerm !== false)
    .map((key) =>
      defineInvariant({
        aspect: "consistency",
        source: "Ongaro and Ousterhout, Raft (2014), Figure 3",
        ...descriptions[key],
        // Unlike `watches`, this finds hosted roles, and reports a role that never runs as unchecked.
        appliesTo: (first) => first.by(accessors.role) !== undefined,
        createCheck({ world, count }) {
          const checker = checkerByRun.get(world) ?? new LogChecker(untyped);
          checkerByRun.set(world, checker);
          checker[key].counters.push(count);
          return createStepChecker(checker, key, declaration);
        },
      }),
    );
}

/** The invariants of a run receive the same steps. The first to receive a step runs the checker. */
function createStepChecker(
  checker: LogChecker,
  key: SafetyProperty,
  declaration: Error,
): StepChecker {
  const progress = checker[key];
  let steps = 0;
  return {
    afterStep({ actor }) {
      steps += 1;
      try {
        if (steps > checker.steps) checker.checkStep(actor);
      } catch (error) {
        // An accessor that returns a bad value is no longer on the stack, so name its declaration.
        if (error instanceof RangeError) error.stack += `\n${declaration.stack}`;
        throw error;
      }
      return progress.violation;
    },
    atEnd() {
      checker.checkWholeLogs();
      return progress.violation;
    },
  };
}
