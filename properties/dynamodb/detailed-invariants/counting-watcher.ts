import type { Step } from "../../../sim/kernel/observer.ts";
import type { Watcher } from "../../property.ts";

/**
 * Builds an invariant's watcher from `check`, which runs after each step. `check` calls `count`
 * once per comparison that it makes, and returns a description of the violation, or undefined.
 */
export function countingWatcher(
  check: (step: Step, count: () => void) => string | undefined,
): Watcher {
  let checked = 0;
  const count = (): void => {
    checked += 1;
  };
  return {
    get checked() {
      return checked;
    },
    after: (step) => check(step, count),
  };
}
