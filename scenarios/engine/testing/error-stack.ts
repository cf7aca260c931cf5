/** Keeps an error to one screen: its message, and the lines of the caller's own code. */

const hiddenFrame = /bundles[\\/]\w+\.cjs|node_modules|[ (]node:|\(<anonymous>\)/;

const maxFrames = 3;

const listFrames = (stack = ""): string[] => stack.split("\n").filter((it) => /^ {4}at /.test(it));

/**
 * Removes the frames of packages and of the bundle, whose positions mean nothing to a reader.
 *
 * @param details lines to add to the message
 */
export function shortenStack<Thrown>(error: Thrown, details: readonly string[] = []): Thrown {
  if (!(error instanceof Error)) return error;
  const own = listFrames(error.stack);
  // The error's own ten frames rarely reach the caller.
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 100;
  const callers = listFrames(new Error().stack);
  Error.stackTraceLimit = limit;
  // The report of a crash needs the function in which it occurred.
  const origin = error instanceof TypeError ? own.slice(0, 1) : [];
  const frames = new Set([
    ...origin,
    ...[...own, ...callers].filter((it) => !hiddenFrame.test(it)),
  ]);
  // `CheckFailure` keeps a deprecated `name` for programs.
  const name = error.stack?.startsWith("CheckFailure") ? "CheckFailure" : error.name;
  error.message = [error.message, ...details].join("\n");
  // AVA prints the message, and then the whole stack.
  const isInAva = callers.some((it) => /node_modules[\\/]ava[\\/]/.test(it));
  const heading = isInAva && error.message.includes("\n") ? name : `${name}: ${error.message}`;
  error.stack = [heading, ...[...frames].slice(0, maxFrames)].join("\n");
  return error;
}

export function withShortStack<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw shortenStack(error);
  }
}
