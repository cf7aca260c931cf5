import { InputError } from "../scenarios/inputs/parsing.ts";
import { printable } from "./terminal/printable.ts";

/**
 * Something the user gave is wrong. The message is one sentence: what was given, what was expected,
 * and the nearest valid name. It is shown as it is, without a stack, and the exit code is 254.
 */
export class UsageError extends Error {
  constructor(message: string) {
    super(printable(message));
    this.name = "UsageError";
  }
}

/** Calls a library parser, and reports its `InputError` as a usage error. */
export function withUsageErrors<Result>(parse: () => Result): Result {
  try {
    return parse();
  } catch (error) {
    throw error instanceof InputError ? new UsageError(error.message) : error;
  }
}

/** The cause in a few words, for sentences about files: "there is no such file or folder". */
export function systemReason(error: unknown): string {
  const code = error instanceof Error && "code" in error ? String(error.code) : "";
  return reasons[code] ?? (error instanceof Error ? error.message : String(error));
}

/** Whether the machine refused something, such as to write on a full disk. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && "syscall" in error && "code" in error;

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or folder",
  ENOTDIR: "a part of the path is a file, not a folder",
  EISDIR: "it is a folder",
  EACCES: "permission is denied",
  EPERM: "permission is denied",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "your share of the disk is full",
  EFBIG: "the file would be larger than allowed",
  EIO: "the disk reports an error",
  EMFILE: "too many files are open",
  ENFILE: "too many files are open",
  EBUSY: "it is in use",
  ENOTEMPTY: "the folder is not empty",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "too many links lead to one another",
  EEXIST: "something of that name exists already",
};
