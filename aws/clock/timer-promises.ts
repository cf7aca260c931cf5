/**
 * Replacements for `node:timers/promises` and `AbortSignal.timeout` that use simulated time.
 * Outside a simulated process, they call the originals.
 */

import promises from "node:timers/promises";
import { promisify } from "node:util";
import { currentRuntime } from "./process-context.ts";
import { timers } from "./timers.ts";

const originals = { ...promises, timeout: AbortSignal.timeout.bind(AbortSignal) };

interface Options {
  readonly signal?: AbortSignal;
}

const getPromiseClass = (): PromiseConstructor => currentRuntime()?.loop?.Promise ?? Promise;

const nextTurn = Symbol();

function wait<Value>(
  delay: number | undefined | typeof nextTurn,
  value: Value,
  signal?: AbortSignal,
): Promise<Value> {
  return new (getPromiseClass())((resolve, reject) => {
    const stop = (): void => {
      timers.clearTimeout(timer);
      const text = "The operation was aborted";
      reject(Object.assign(new DOMException(text, "AbortError"), { cause: signal?.reason }));
    };
    const finish = (): void => {
      signal?.removeEventListener("abort", stop);
      resolve(value);
    };
    const timer =
      delay === nextTurn ? timers.setImmediate(finish) : timers.setTimeout(finish, delay);
    if (signal?.aborted === true) stop();
    else signal?.addEventListener("abort", stop, { once: true });
  });
}

export const timerPromises = {
  setTimeout: <Value>(delay?: number, value?: Value, options: Options = {}): Promise<unknown> =>
    currentRuntime() === undefined
      ? originals.setTimeout(delay, value, options)
      : wait(delay, value, options.signal),

  setImmediate: <Value>(value?: Value, options: Options = {}): Promise<unknown> =>
    currentRuntime() === undefined
      ? originals.setImmediate(value, options)
      : wait(nextTurn, value, options.signal),

  // An async generator would create its promises outside the process's own event loop.
  setInterval<Value>(delay?: number, value?: Value, options: Options = {}) {
    if (currentRuntime() === undefined) return originals.setInterval(delay, value, options);
    const iterator: AsyncIterableIterator<unknown> = {
      next: () => wait(delay, { value, done: false as const }, options.signal),
      return: () => getPromiseClass().resolve({ value: undefined, done: true }),
      [Symbol.asyncIterator]: () => iterator,
    };
    return iterator;
  },
};

Object.assign(timers.setTimeout, { [promisify.custom]: timerPromises.setTimeout });
Object.assign(timers.setImmediate, { [promisify.custom]: timerPromises.setImmediate });

export const scheduler = {
  wait: (delay: number, options?: Options) => timerPromises.setTimeout(delay, undefined, options),
  yield: () => timerPromises.setImmediate(),
};

export function timeout(delay: number): AbortSignal {
  if (currentRuntime() === undefined) return originals.timeout(delay);
  const controller = new AbortController();
  timers.setTimeout(() => {
    const text = "The operation was aborted due to timeout";
    controller.abort(new DOMException(text, "TimeoutError"));
  }, delay);
  return controller.signal;
}
