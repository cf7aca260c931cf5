/** The point in a run at which a violation occurred. The kernel fills it in. */
export interface ViolationLocation {
  /** Virtual time in µs. */
  readonly time: number;
  /** Zero-based event number. */
  readonly event: number;
  /** Address of the role that was handling the event. */
  readonly role: string;
  /** A description of the event. */
  readonly doing: string;
}

/** Signals a bug in a protocol or in the kernel, never a normal outcome of the simulation. */
export class InvariantViolation extends Error {
  where: ViolationLocation | undefined;
  /** What a program wrote to its console in the step that failed. */
  declare printed?: readonly string[];

  constructor(message: string) {
    super(message);
    this.name = "InvariantViolation";
  }
}

/** The `code` of an error that reports a user's role or program that cannot be simulated. */
const unsupportedCode = "ERR_QUORATE_UNSUPPORTED";

export const createUnsupportedError = (message: string): RangeError =>
  Object.assign(new RangeError(message), { code: unsupportedCode });

export const isUnsupportedError = (error: unknown): error is RangeError =>
  (error as { readonly code?: unknown } | null | undefined)?.code === unsupportedCode;

/** Returns the point in a run at which any error was thrown, or undefined if it was outside a run. */
export const getErrorLocation = (error: unknown): ViolationLocation | undefined =>
  (error as Partial<InvariantViolation> | null | undefined)?.where;

/**
 * Throws an `InvariantViolation` if the condition is false. `message` should say what is wrong and
 * include the relevant values. It is built on every call, so hot paths should throw directly
 * instead.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantViolation(message);
}

/** Makes a switch over a union exhaustive, so that a missing case does not compile. */
export function assertNever(value: never): never {
  throw new InvariantViolation(`unexpected ${JSON.stringify(value)}`);
}
