/**
 * Catches the unhandled rejections and uncaught exceptions of a simulated program, which would end
 * a real Node.js process. A listener is not enough, because the test runner's listeners would also
 * receive them and fail the test without a seed.
 */

import { findBlockedOperation } from "./network-block.ts";
import { currentProcessContext } from "./process-context.ts";

const handlers = new WeakMap<object, (error: unknown) => void>();
const caughtPromises = new WeakSet<object>();
let patchedEmit: unknown;

/** Passes the run's uncaught errors to `handle` until the returned function is called. */
export function catchUncaughtErrors(run: object, handle: (error: unknown) => void): () => void {
  // Libraries such as signal-exit, which Jest uses, put back an earlier `process.emit`.
  if (process.emit !== patchedEmit) {
    process.emit = new Proxy(process.emit, {
      apply: (emit, self, args) => consumeEvent(args) || Reflect.apply(emit, self, args),
    });
    patchedEmit = process.emit;
  }
  handlers.set(run, handle);
  return () => void handlers.delete(run);
}

function consumeEvent([event, value, promise]: readonly unknown[]): boolean {
  if (event === "rejectionHandled") return caughtPromises.has(value as object);
  if (event !== "unhandledRejection" && event !== "uncaughtException") return false;
  const run = currentProcessContext()?.run;
  if (run === undefined) return false;
  const handle = handlers.get(run);
  // A blocked request may reject after the run that it has already failed.
  if (handle === undefined && findBlockedOperation(run) === undefined) return false;
  if (event === "unhandledRejection") caughtPromises.add(promise as object);
  handle?.(value);
  return true;
}
