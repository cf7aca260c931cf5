import { createUnsupportedError } from "../../sim/kernel/assert.ts";
import type { RoleStep, Step, World } from "../../sim/kernel/observer.ts";
import type { AnyRole, Role } from "../../sim/kernel/role.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { rejectReturnValue } from "./check-errors.ts";
import { descriptionKeys, type Finding, type Invariant, type Watcher } from "./property.ts";

/** If an invariant watches one role, a step has the types of that role's state and messages. */
export type WatchedStep<Roles> = Roles extends readonly [Role<infer S, infer M, infer R, infer _>]
  ? RoleStep<S, M, R> & Omit<Step, "actor" | "who">
  : Step;

export interface InvariantContext {
  readonly world: World;
  /** Counts comparisons, by default one. An invariant that has counted none does not hold. */
  count(comparisons?: number): void;
}

/** Both methods return a sentence that describes a violation with its values, or undefined. */
export interface StepChecker<Input = Step> {
  afterStep(step: Input): string | undefined;
  atEnd?(stoppedEarly?: boolean): string | undefined;
  /** A violation with `allowedBecause`. Checking continues after it. */
  readonly allowed?: Partial<Finding> | undefined;
}

export interface InvariantDefinition<Roles extends readonly AnyRole[]>
  extends Omit<Invariant, "kind" | "watch"> {
  readonly watches?: Roles;
  /** Gives each group of role instances its own check. It receives an instance's first step. */
  groupBy?(first: Step): string;
  /** Creates the check for one run or group. The check can keep state between steps. */
  createCheck(
    context: InvariantContext,
  ): ((step: WatchedStep<Roles>) => string | undefined) | StepChecker<WatchedStep<Roles>>;
}

const keys: OptionKeys<InvariantDefinition<readonly AnyRole[]>> = {
  ...descriptionKeys,
  watches: true,
  appliesTo: true,
  subscriptions: true,
  skipIfNothingChecked: true,
  groupBy: true,
  createCheck: true,
};

/** Defines a property that must hold after every step. */
export function defineInvariant<const Roles extends readonly AnyRole[] = readonly AnyRole[]>(
  definition: InvariantDefinition<Roles>,
): Invariant {
  validateOptions<InvariantDefinition<readonly AnyRole[]>>("defineInvariant", definition, keys);
  const { groupBy, createCheck, ...description } = definition;
  const watch = (world: World): Watcher => {
    const checkers: StepChecker[] = [];
    const count = (comparisons = 1): void => {
      watcher.checked += comparisons;
    };
    const startCheck = (): Watcher["after"] => {
      const check = createCheck({ world, count }) as Watcher["after"] | StepChecker;
      if (typeof check === "function") return check;
      if (typeof check?.afterStep !== "function")
        rejectReturnValue(
          `createCheck of the invariant "${definition.name}"`,
          check,
          "a function of a step, or { afterStep }",
        );
      rejectMisspelledEnd(definition.name, check);
      checkers.push(check);
      return check.afterStep.bind(check);
    };
    const groups = new Map<string, Watcher>();
    const getGroupWatcher = (first: Step): Watcher => {
      const name = groupBy!(first);
      if (!groups.has(name)) groups.set(name, { checked: 0, after: startCheck() });
      return groups.get(name)!;
    };
    const watcher = {
      checked: 0,
      after: groupBy ? (step: Step) => getGroupWatcher(step).after(step) : startCheck(),
      atEnd: (stoppedEarly?: boolean) =>
        findFirstError(checkers, (check) => check.atEnd?.(stoppedEarly)),
      findAllowed: () => checkers.find(({ allowed }) => allowed?.allowedBecause)?.allowed,
      ...(groupBy && { of: getGroupWatcher }),
    };
    return watcher;
  };
  return { kind: "invariant", ...description, watch };
}

/** A checker can have methods of its own, but one that resembles `atEnd` would never be called. */
function rejectMisspelledEnd(invariant: string, checker: StepChecker): void {
  if (checker.atEnd !== undefined) return;
  const names = [checker, Object.getPrototypeOf(checker) ?? {}].flatMap(Object.getOwnPropertyNames);
  const name = names.find((each) => /^(at|on|after)_?(the)?(end|finish|run)$/i.test(each));
  if (name !== undefined && typeof Reflect.get(checker, name) === "function")
    throw createUnsupportedError(
      `createCheck of the invariant "${invariant}" returned the unknown method ${name}: did you mean atEnd?`,
    );
}

/** Returns the first violation that `check` reports, without checking the remaining items. */
export function findFirstError<Item>(
  items: Iterable<Item>,
  check: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const reason = check(item);
    if (reason !== undefined) return reason;
  }
  return undefined;
}
