import type { Io } from "./io.ts";
import { printable } from "./printable.ts";

/** A progress line at the bottom of a terminal. */
export interface Progress {
  /** May be called at any rate. The line is redrawn at most ten times per second. */
  show(text: () => string): void;
  /** Erases the line. */
  done(): void;
}

const minRedrawMs = 100;

/**
 * Creates a progress line on standard error. It draws nothing unless standard error is a terminal.
 */
export function createProgress(io: Io, isEnabled: boolean): Progress {
  if (!isEnabled || !io.err.isTerminal) return { show() {}, done() {} };
  let lastDrawTime = io.now().getTime();
  let isDrawn = false;
  return {
    show(text) {
      const now = io.now().getTime();
      if (now - lastDrawTime < minRedrawMs) return;
      lastDrawTime = now;
      isDrawn = true;
      const line = printable(text()).slice(0, (io.err.columns ?? 80) - 1);
      io.err.write(`\r\u001b[K${line}`);
    },
    done() {
      if (isDrawn) io.err.write("\r\u001b[K");
      isDrawn = false;
    },
  };
}
