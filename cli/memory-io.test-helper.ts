import type { Io } from "./terminal/io.ts";

/**
 * An `Io` that captures output in memory, so that tests can run commands without starting a
 * process.
 */
export interface MemoryIo extends Io {
  readonly written: { out: string; err: string };
}

/**
 * By default, output is a pipe, the environment is empty, the date is January 1, 2026, and the seed
 * is 7.
 */
export function memoryIo(
  overrides: Partial<Io> & Pick<Io, "directory"> & { readonly terminal?: boolean },
): MemoryIo {
  const written = { out: "", err: "" };
  const screen = (name: "out" | "err") => ({
    write: (text: string) => {
      written[name] += text;
    },
    isClosed: false,
    isTerminal: overrides.terminal ?? false,
    columns: overrides.terminal ? 100 : undefined,
  });
  return {
    out: screen("out"),
    err: screen("err"),
    environment: {},
    scenarios: new URL("../scenarios/catalog/", import.meta.url),
    now: () => new Date("2026-01-01T00:00:00Z"),
    drawSeed: () => 7,
    askedToEnd: () => new Promise(() => {}),
    written,
    ...overrides,
  };
}
