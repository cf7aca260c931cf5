import type { Step } from "../../../sim/kernel/observer.ts";
import type { Watcher } from "../../property.ts";

/** Builds a watcher from a function that calls `count` once per comparison and returns what is wrong. */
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
