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
  onPosition(virtualTime: number, events: number, maxEvents: number): void;
  /** Reports a loop that does not simulate. It has ended when `done` equals `total`. */
  onStep?(name: string, done: number, total: number): void;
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

/** Reports the progress of one loop over the items, if there is a listener and they have a length. */
export function trackItems<Item>(
  name: string,
  items: Iterable<Item> & { readonly length?: number },
): Iterable<Item> {
  return listeners.size > 0 && items.length ? reportItems(name, items, items.length) : items;
}

function* reportItems<Item>(name: string, items: Iterable<Item>, total: number) {
  const advance = startStep(name, total);
  let done = 0;
  try {
    for (const item of items) {
      advance(done++);
      yield item;
    }
  } finally {
    advance(total);
  }
}

/** Like `trackItems`, for the callback of `map` or `flatMap`. */
export function trackCalls<Item, Result>(
  name: string,
  { length }: readonly Item[],
  work: (item: Item) => Result,
): (item: Item) => Result {
  if (listeners.size === 0) return work;
  const advance = startStep(name, length);
  let done = 0;
  return (item) => {
    const result = work(item);
    advance(++done);
    return result;
  };
}

function startStep(name: string, total: number) {
  const stride = Math.ceil(total / 1_000);
  return (done: number): void => {
    if (done % stride === 0 || done === total)
      for (const listener of listeners) listener.onStep?.(name, done, total);
  };
}

/** Returns the event count at which to report again, which is never if there is no listener. */
export function reportPosition(virtualTime: number, events: number, maxEvents: number): number {
  for (const listener of listeners) listener.onPosition(virtualTime, events, maxEvents);
  return listeners.size > 0 ? events + 500 : Number.POSITIVE_INFINITY;
}
