/** The real clock and event loop functions, saved before they are replaced. */

const { setTimeout, setImmediate } = globalThis;

export const realSetTimeout = setTimeout;

/** Returns milliseconds since an arbitrary origin. */
export const realNow = performance.now.bind(performance);

/**
 * Resolves after one turn of the event loop, when the program has done everything that it can
 * without waiting.
 */
export const nextLoopTurn = (): Promise<void> =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

/** Resolves once all promises that can continue have done so. */
export const nextTick = (): Promise<void> =>
  new Promise((resolve) => {
    process.nextTick(resolve);
  });
