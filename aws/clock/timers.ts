/**
 * Replacements for `setTimeout` and related functions that use simulated time. Outside a simulated
 * process, they call the originals.
 */

import { bindToCurrentContext, currentRuntime } from "./process-context.ts";

type Callback = (...args: unknown[]) => void;

/** Returns a function that cancels the call. */
type Schedule = (callback: () => void) => () => void;

/**
 * The object that `setTimeout` returns in simulated time. It mimics a Node.js Timeout but does not
 * keep the event loop alive.
 */
class VirtualTimer {
  private cancel: () => void = () => {};
  private isClosed = false;
  private readonly schedule: Schedule;
  /** Bound to the async context that set the timer. */
  private readonly callback: () => void;
  private readonly repeats: boolean;

  constructor(schedule: Schedule, callback: () => void, repeats: boolean) {
    this.schedule = schedule;
    this.callback = bindToCurrentContext(callback);
    this.repeats = repeats;
    this.start();
  }

  refresh(): this {
    if (this.isClosed) return this;
    this.cancel();
    this.start();
    return this;
  }

  close(): this {
    this.isClosed = true;
    this.cancel();
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return !this.isClosed;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  private start(): void {
    this.cancel = this.schedule(() => {
      if (this.repeats) this.start();
      this.callback();
    });
  }
}

const createTimerFunction =
  (nativeFunction: (...args: never[]) => unknown, repeats: boolean) =>
  (callback: Callback, delayMs = 1, ...args: unknown[]): unknown => {
    const owner = currentRuntime();
    if (owner === undefined) return (nativeFunction as Callback)(callback, delayMs, ...args);
    if (typeof callback !== "function") {
      throw new TypeError(`The "callback" argument must be of type function. Received ${callback}`);
    }
    // As in Node.js, an invalid delay becomes 1 ms.
    const delay = delayMs >= 1 && delayMs <= 0x7fff_ffff ? Math.trunc(delayMs) : 1;
    const schedule: Schedule = (fire) => owner.after(delay, fire);
    return new VirtualTimer(schedule, () => callback(...args), repeats);
  };

const createClearFunction =
  (nativeFunction: (timer: never) => void) =>
  (timer: unknown): void => {
    if (timer instanceof VirtualTimer) timer.close();
    else nativeFunction(timer as never);
  };

const native = {
  setTimeout: globalThis.setTimeout,
  setInterval: globalThis.setInterval,
  setImmediate: globalThis.setImmediate,
  clearTimeout: globalThis.clearTimeout,
  clearInterval: globalThis.clearInterval,
  clearImmediate: globalThis.clearImmediate,
};

const immediate = (callback: Callback, ...args: unknown[]): unknown => {
  const owner = currentRuntime();
  if (owner === undefined) return native.setImmediate(callback, ...args);
  const schedule: Schedule = (fire) => owner.afterTurn?.(fire) ?? owner.after(1, fire);
  return new VirtualTimer(schedule, () => callback(...args), false);
};

export const timers = {
  setTimeout: createTimerFunction(native.setTimeout, false),
  setInterval: createTimerFunction(native.setInterval, true),
  setImmediate: immediate,
  clearTimeout: createClearFunction(native.clearTimeout),
  clearInterval: createClearFunction(native.clearInterval),
  clearImmediate: createClearFunction(native.clearImmediate),
};
