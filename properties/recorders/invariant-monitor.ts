/**
 * Checks invariants during a run, each until its own first violation, so that one failure does not
 * hide another. An invariant `watches` some roles, and its watcher holds its state for the run. A
 * listener passes the steps of one role instance to a watcher.
 */

import { createUnsupportedError } from "../../sim/kernel/assert.ts";
import type { Observer, Step, World } from "../../sim/kernel/observer.ts";
import {
  findSubscription,
  listenPerInstance,
  type StepListener,
} from "../../sim/kernel/subscription.ts";
import { formatValue, isCount, rejectReturnValue } from "../contracts/check-errors.ts";
import type { Finding, Invariant, Watcher } from "../contracts/property.ts";

export interface InvariantMonitor {
  readonly observer: Observer;
  readonly broken: boolean;
  /** Returns each invariant's result after the run, in the order given. */
  findings(
    world: World,
    stoppedEarly?: boolean,
  ): readonly { readonly invariant: Invariant; readonly finding: Finding }[];
}

interface MonitoredInvariant {
  readonly invariant: Invariant;
  watcher: Watcher | undefined;
  readonly callbacks: Map<Watcher, StepListener["onStep"]>;
  violation: Pick<Finding, "reason" | "at" | "operations"> | undefined;
}

export function monitorInvariants(invariants: readonly Invariant[]): InvariantMonitor {
  const monitoredInvariants: readonly MonitoredInvariant[] = invariants.map((invariant) => ({
    invariant,
    watcher: undefined,
    callbacks: new Map(),
    violation: undefined,
  }));
  const roles = [...new Set(invariants.flatMap(({ watches = [] }) => watches))];
  /** The entry for `undefined` serves the roles that no invariant lists in `watches`. */
  const invariantsByRole = new Map(
    [undefined, ...roles].map((role) => [
      role,
      monitoredInvariants.filter(
        ({ invariant }) => invariant.watches?.some((each) => each === role) ?? true,
      ),
    ]),
  );
  let hasStarted = false;
  const createWatchers = (world: World): void => {
    hasStarted = true;
    for (const monitored of monitoredInvariants)
      monitored.watcher = monitored.invariant.watch(world);
  };
  return {
    get broken() {
      return monitoredInvariants.some(({ violation }) => violation !== undefined);
    },
    observer: {
      onStep: listenPerInstance((firstStep, world) => {
        if (!hasStarted) createWatchers(world);
        const role = roles.find((each) => firstStep.by(each) !== undefined);
        return invariantsByRole
          .get(role)!
          .flatMap((monitored) => createListener(monitored, firstStep) ?? []);
      }),
    },
    findings(world, stoppedEarly) {
      for (const monitored of monitoredInvariants) {
        const reason =
          monitored.violation === undefined ? monitored.watcher?.atEnd?.(stoppedEarly) : undefined;
        if (reason === undefined) continue;
        validateReason(monitored.invariant, reason);
        monitored.violation = { reason, at: world.now };
      }
      return monitoredInvariants.map((monitored) => ({
        invariant: monitored.invariant,
        finding: toFinding(monitored),
      }));
    },
  };
}

/** Returns undefined if the invariant has already failed or does not apply to this instance. */
function createListener(monitored: MonitoredInvariant, firstStep: Step): StepListener | undefined {
  const { invariant, watcher, violation } = monitored;
  if (violation !== undefined) return undefined;
  if (invariant.appliesTo?.(firstStep) === false) return undefined;
  // A watcher may delegate this instance to a more specific watcher.
  const roleWatcher = watcher!.of?.(firstStep) ?? watcher!;
  return {
    subscription: findSubscription(invariant.subscriptions, firstStep),
    onStep: getCallback(monitored, roleWatcher),
  };
}

/** Role instances that share a watcher also share its callback, which saves memory. */
function getCallback(monitored: MonitoredInvariant, watcher: Watcher): StepListener["onStep"] {
  const known = monitored.callbacks.get(watcher);
  if (known !== undefined) return known;
  // Watchers differ in shape, so looking up the method for every step is slow.
  const { after } = watcher;
  const onStep: StepListener["onStep"] = (step, world) => {
    if (monitored.violation !== undefined) return;
    const reason = after.call(watcher, step);
    if (reason === undefined) return;
    validateReason(monitored.invariant, reason);
    const operations = listStepRequests(step, monitored.invariant);
    monitored.violation = { reason, at: world.now, ...(operations.length > 0 && { operations }) };
  };
  monitored.callbacks.set(watcher, onStep);
  return onStep;
}

function validateReason({ name }: Invariant, reason: unknown): void {
  if (typeof reason === "string") return;
  const expected = "a sentence that describes a violation, or undefined if there is none";
  rejectReturnValue(`the invariant "${name}"`, reason, expected);
}

/** Lists the requests that the messages of a step belong to. Some may be internal. */
function listStepRequests(step: Step, { watches = [] }: Invariant): number[] {
  const ids = watches
    .flatMap((role) => step.by(role) ?? [])
    .flatMap(({ effects, event }) => [...effects, event])
    .map((each) => (each as { message?: { request?: unknown } } | undefined)?.message?.request);
  return [...new Set(ids.filter((id) => typeof id === "number"))];
}

function toFinding({ invariant, watcher, violation }: MonitoredInvariant): Finding {
  const checked = watcher?.checked ?? 0;
  if (!isCount(checked))
    throw createUnsupportedError(
      `the invariant "${invariant.name}" counted ${formatValue(checked)}: expected a number of comparisons`,
    );
  if (violation !== undefined) return { verdict: "broken", checked, ...violation };
  const allowed = watcher?.findAllowed?.();
  if (allowed !== undefined) return { reason: "", ...allowed, verdict: "broken", checked };
  const stopped = watcher?.stoppedBecause;
  if (stopped !== undefined)
    return { verdict: "unknown", checked, reason: stopped, isIncomplete: true };
  if (checked === 0)
    return { verdict: "unknown", checked, reason: "no relevant event occurred in this run" };
  return { verdict: "holds", checked, reason: "checked after every relevant event" };
}
