/**
 * Replacements for `node:timers/promises` and `AbortSignal.timeout` that use simulated time.
 * Outside a simulated process, they call the originals.
 */

import promises from "node:timers/promises";
import { currentProcessContext } from "./process-context.ts";
import { timers } from "./timers.ts";

const originals = { ...promises, timeout: AbortSignal.timeout.bind(AbortSignal) };

interface Options {
  readonly signal?: AbortSignal;
}

function wait<Value>(
  delay: number | undefined,
  value: Value,
  signal?: AbortSignal,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const stop = (): void => {
      timers.clearTimeout(timer);
      const text = "The operation was aborted";
      reject(Object.assign(new DOMException(text, "AbortError"), { cause: signal?.reason }));
    };
    const timer = timers.setTimeout(() => {
      signal?.removeEventListener("abort", stop);
      resolve(value);
    }, delay);
    if (signal?.aborted === true) stop();
    else signal?.addEventListener("abort", stop, { once: true });
  });
}

export const timerPromises = {
  setTimeout: <Value>(delay?: number, value?: Value, options: Options = {}): Promise<unknown> =>
    currentProcessContext() === undefined
      ? originals.setTimeout(delay, value, options)
      : wait(delay, value, options.signal),

  setImmediate: <Value>(value?: Value, options: Options = {}): Promise<unknown> =>
    currentProcessContext() === undefined
      ? originals.setImmediate(value, options)
      : wait(0, value, options.signal),

  async *setInterval<Value>(delay?: number, value?: Value, options: Options = {}) {
    if (currentProcessContext() === undefined)
      return yield* originals.setInterval(delay, value, options);
    for (;;) yield await wait(delay, value, options.signal);
  },
};

export const scheduler = {
  wait: (delay: number, options?: Options) => timerPromises.setTimeout(delay, undefined, options),
  yield: () => timerPromises.setImmediate(),
};

export function timeout(delay: number): AbortSignal {
  if (currentProcessContext() === undefined) return originals.timeout(delay);
  const controller = new AbortController();
  timers.setTimeout(() => {
    const text = "The operation was aborted due to timeout";
    controller.abort(new DOMException(text, "TimeoutError"));
  }, delay);
  return controller.signal;
}
