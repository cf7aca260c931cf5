/** Watches a run with invariants: each until it first breaks, so that one does not hide another. */

import type { Observer, RoleView, Step, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Finding, Invariant, Watcher } from "../property.ts";

export interface InvariantMonitor {
  readonly observer: Observer;
  /** Whether any has broken so far. */
  readonly broken: boolean;
  /** After the run: what each found, in the order given. */
  findings(world: World): readonly { readonly invariant: Invariant; readonly finding: Finding }[];
}

interface Monitored {
  readonly invariant: Invariant;
  watcher: Watcher | undefined;
  wrong: { readonly reason: string; readonly at: SimTime } | undefined;
}

/** What watches the steps of one role for one invariant. */
interface Watching {
  readonly monitored: Monitored;
  readonly watcher: Watcher;
}

export function monitorInvariants(invariants: readonly Invariant[]): InvariantMonitor {
  const all: readonly Monitored[] = invariants.map((invariant) => ({
    invariant,
    watcher: undefined,
    wrong: undefined,
  }));
  // Worked out once a role: most invariants have nothing to look at in most roles.
  const watching = new Map<RoleView<unknown, unknown>, readonly Watching[]>();
  let begun = false;
  const fail = (monitored: Monitored, reason: string, at: SimTime): void => {
    monitored.wrong = { reason, at };
    watching.clear();
  };
  const begin = (world: World): void => {
    begun = true;
    for (const monitored of all) monitored.watcher = monitored.invariant.watch(world);
  };
  return {
    get broken() {
      return all.some(({ wrong }) => wrong !== undefined);
    },
    observer: {
      onStep(step, world) {
        if (!begun) begin(world);
        let watchers = watching.get(step.who);
        if (watchers === undefined) {
          watchers = all.flatMap((monitored) => watchersOf(monitored, step));
          watching.set(step.who, watchers);
        }
        for (const { monitored, watcher } of watchers) {
          const reason = watcher.after(step);
          if (reason !== undefined) fail(monitored, reason, world.now);
        }
      },
    },
    findings(world) {
      for (const monitored of all) {
        const reason = monitored.wrong === undefined ? monitored.watcher?.atEnd?.() : undefined;
        if (reason !== undefined) fail(monitored, reason, world.now);
      }
      return all.map((monitored) => ({
        invariant: monitored.invariant,
        finding: findingOf(monitored),
      }));
    },
  };
}

/** Empty: it has broken, or has nothing to look at in what this role does. */
function watchersOf(monitored: Monitored, first: Step): readonly Watching[] {
  const { invariant, watcher, wrong } = monitored;
  const { watches } = invariant;
  if (wrong !== undefined) return [];
  const plays = (role: AnyRole): boolean => first.by(role) !== undefined;
  if (watches !== undefined && !watches.some(plays)) return [];
  if (invariant.concerns?.(first) === false) return [];
  return [{ monitored, watcher: watcher!.of?.(first) ?? watcher! }];
}

function findingOf({ watcher, wrong }: Monitored): Finding {
  const checked = watcher?.checked ?? 0;
  if (wrong !== undefined) return { verdict: "broken", checked, ...wrong };
  const stopped = watcher?.stoppedBecause;
  if (stopped !== undefined)
    return { verdict: "unknown", checked, reason: stopped, isIncomplete: true };
  if (checked === 0) return { verdict: "unknown", checked, reason: "nothing to look at happened" };
  return { verdict: "holds", checked, reason: "at every event that concerns it" };
}
