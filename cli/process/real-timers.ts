import { setImmediate, setTimeout } from "node:timers/promises";

const countTimers = (): number =>
  process.getActiveResourcesInfo().filter((name) => name === "Timeout").length;

/** A timer that repeats would otherwise be awaited forever. */
const [pollMs, maxPolls] = [10, 1_000];

/**
 * Runs a simulation, and waits for the promises and real timers that its roles started. A role that
 * uses its effects from one then ends the command before a verdict is printed.
 */
export async function runAndAwaitTimers<Result>(simulate: () => Result): Promise<Result> {
  const before = countTimers();
  const result = simulate();
  const hasStartedTimers = countTimers() > before;
  await setImmediate();
  for (let poll = 0; hasStartedTimers && countTimers() > before && poll < maxPolls; poll += 1)
    await setTimeout(pollMs);
  return result;
}
