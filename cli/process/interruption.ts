import type { Io } from "../terminal/io.ts";

/** Returns a signal that aborts when the process is asked to end. */
export function watchInterruption(io: Pick<Io, "askedToEnd">): AbortSignal {
  const controller = new AbortController();
  void io.askedToEnd().then(() => controller.abort());
  return controller.signal;
}

/** Waits for the work, or returns undefined as soon as the signal aborts. */
export function untilInterrupted<Result>(
  work: Promise<Result>,
  interruption: AbortSignal | undefined,
): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    const abandon = (): void => resolve(undefined);
    if (interruption?.aborted) abandon();
    interruption?.addEventListener("abort", abandon);
    work.then(resolve, reject).finally(() => interruption?.removeEventListener("abort", abandon));
  });
}
