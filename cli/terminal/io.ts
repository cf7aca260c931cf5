/**
 * A command's only access to its environment. `main.ts` builds it from the process, and tests build
 * it in memory. Commands never read `process` directly.
 */
export interface Io {
  readonly out: Screen;
  readonly err: Screen;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The base directory for relative paths and `store/`. */
  readonly directory: string;
  /** The folder that contains the scenarios, as source (`.ts`) or compiled (`.js`) files. */
  readonly scenarios: URL;
  /**
   * The wall clock. It is used for folder names and progress updates, and never affects a result.
   */
  now(): Date;
  /**
   * The CPU time that the process has used, in ms. Unlike the wall clock, it measures work equally
   * on a busy and an idle machine. Without it, `now` is used.
   */
  readCpuTime?(): number;
  /** Names the current task in the progress line, or removes the name. Absent without a terminal. */
  readonly showProgress?: ((title?: string) => void) | undefined;
  /** Returns a random seed for runs that do not specify one. */
  drawSeed(): number;
  /**
   * Resolves on the first SIGINT, SIGTERM or SIGHUP, which then has no other effect. A later
   * signal terminates the process immediately.
   */
  askedToEnd(): Promise<void>;
  /**
   * True if `askedToEnd` depends on the event loop, as it does for real signals. A search must then
   * keep the main thread free.
   */
  readonly receivesSignals?: true;
}

export interface Screen {
  write(text: string): void;
  /** True once the reader has closed the pipe, as `head` does. Further output is discarded. */
  readonly isClosed: boolean;
  /** True for an interactive terminal, where colors and a progress line are useful. */
  readonly isTerminal: boolean;
  /** The width in characters, or undefined if it is unknown. */
  readonly columns: number | undefined;
  /** The file descriptor, if this is a stream of the process. */
  readonly descriptor?: number;
}

/** Discards standard output. Warnings and progress still reach standard error. */
export const withoutOutput = (io: Io): Io => ({ ...io, out: { ...io.out, write: () => {} } });
