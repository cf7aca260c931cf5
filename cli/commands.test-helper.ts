import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ExecutionContext } from "ava";
import { memoryIo } from "./memory-io.test-helper.ts";
import { main } from "./program.ts";
import type { Io } from "./terminal/io.ts";

export interface CommandOutput {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface TestCli {
  /** A private temporary directory in which commands run and write files. */
  readonly directory: string;
  /** Runs one command line. */
  type(...words: readonly string[]): Promise<CommandOutput>;
  /** Returns a copy with a different terminal, environment or clock. */
  with(given: Partial<Io> & { readonly terminal?: boolean }): TestCli;
}

/**
 * Creates an in-process CLI that uses the scenarios in `fixtures/`. Its directory is removed when
 * the test ends.
 */
export function createTestCli(t: ExecutionContext, program = main): TestCli {
  const directory = mkdtempSync(join(tmpdir(), "quorate-cli-"));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  return createCli({ directory, scenarios }, program);
}

/** Like `createTestCli`, for use outside a test. The caller must remove the directory. */
export const createPersistentTestCli = (): TestCli =>
  createCli({ directory: mkdtempSync(join(tmpdir(), "quorate-cli-")), scenarios });

const scenarios = new URL("test/fixtures/", import.meta.url);

function createCli(given: Parameters<typeof memoryIo>[0], program = main): TestCli {
  return {
    directory: given.directory,
    async type(...words) {
      const io = memoryIo(given);
      const code = await program(words, io);
      return { code, ...io.written };
    },
    with: (more) => createCli({ ...given, ...more }, program),
  };
}
