/**
 * Reports what this thread is working on, for a progress line. The event loop reports its own
 * position, so that no probe or rerun can be silent. Nothing flows back into a run.
 */

export interface Activity {
  /** Such as "workload" or "checking the history". */
  readonly phase: string;
  readonly caseName?: string | undefined;
  /** The simulated time at which the phase is expected to end, in µs. */
  readonly until?: number | undefined;
}

export interface ActivityListener {
  /** Receives undefined when the thread has finished its work. */
  onActivity(activity: Activity | undefined): void;
  onPosition(virtualTime: number, events: number): void;
}

const listeners = new Set<ActivityListener>();
let current: Activity | undefined;
let enclosing: Activity | undefined;

/** Returns a function that removes the listener. */
export function watchActivity(listener: ActivityListener): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function reportActivity(activity: Activity | undefined): void {
  current = enclosing ? { ...enclosing, until: activity?.until } : activity;
  for (const listener of listeners) listener.onActivity(current);
}

/** Reports all of the work under one name, even if it has phases of its own, as a rerun does. */
export function runActivity<Result>(activity: Activity, work: () => Result): Result {
  const [previous, outer] = [current, enclosing];
  enclosing ??= { caseName: current?.caseName, ...activity };
  reportActivity(activity);
  try {
    return work();
  } finally {
    enclosing = outer;
    reportActivity(previous);
  }
}

/** Returns the event count at which to report again, which is never if there is no listener. */
export function reportPosition(virtualTime: number, events: number): number {
  for (const listener of listeners) listener.onPosition(virtualTime, events);
  return listeners.size > 0 ? events + 500 : Number.POSITIVE_INFINITY;
}
