import { mayBeOpenElsewhere, openElsewhereReason } from "../../aws/files/open-files.ts";
import { InputError } from "../../scenarios/inputs/parsing.ts";
import { printable } from "../terminal/printable.ts";

/**
 * An error in the user's input. The message is one sentence that states the input, what was
 * expected, and the nearest valid name. It is printed without a stack trace, and the exit code is
 * 254.
 */
export class UsageError extends Error {
  /** @param message a list gives one line for each of several errors */
  constructor(message: string | readonly string[], options?: ErrorOptions) {
    super([message].flat().map(printable).join("\n"), options);
    this.name = "UsageError";
  }
}

export function withUsageErrors<Result>(parse: () => Result): Result {
  try {
    return parse();
  } catch (error) {
    throw error instanceof InputError ? new UsageError(error.message, { cause: error }) : error;
  }
}

/** Converts an error that describes invalid input to a usage error. Others are unchanged. */
export const toUsageError = (error: unknown): unknown =>
  error instanceof RangeError || error instanceof InputError
    ? new UsageError(error.message, { cause: error })
    : error;

export const rejectAsUsage = (error: unknown) => Promise.reject(toUsageError(error));

export function withRangeErrorsAsUsage<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw toUsageError(error);
  }
}

/** Describes a file system error in a few words, such as "no such file or directory". */
export function describeSystemError(error: unknown): string {
  if (mayBeOpenElsewhere(error)) return openElsewhereReason;
  const code = error instanceof Error && "code" in error ? String(error.code) : "";
  return systemErrorMessages[code] ?? (error instanceof Error ? error.message : String(error));
}

/** True if the error came from the operating system, such as a write to a full disk. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && "syscall" in error && "code" in error;

/** For a failure that not every operating system reports with this code. */
export const createSystemError = (code: string, path: string): NodeJS.ErrnoException =>
  Object.assign(new Error(`${code}: ${path}`), { code, path, syscall: "stat" });

const systemErrorMessages: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory",
  ENOTDIR: "a component of the path is not a directory",
  EISDIR: "it is a directory",
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is exceeded",
  EFBIG: "the file is too large",
  EIO: "disk I/O error",
  EMFILE: "too many files are open",
  ENFILE: "too many files are open",
  EBUSY: "the file or directory is in use",
  ENOTEMPTY: "the directory is not empty",
  ENAMETOOLONG: "the file name is too long",
  ELOOP: "too many levels of symbolic links",
  EEXIST: "the file or directory already exists",
};
