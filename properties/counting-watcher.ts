import type { Step, Watcher } from "./property.ts";

/** A watcher whose `check` calls `count` once for each comparison that it makes. */
export function countingWatcher(
  check: (step: Step, count: () => void) => string | undefined,
): Watcher {
  const watcher = { checked: 0, after: (step: Step) => check(step, count) };
  const count = (): void => {
    watcher.checked += 1;
  };
  return watcher;
}
