import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { ExecutionContext } from "ava";
import { createTestCli } from "./commands.test-helper.ts";

/** Creates a directory with files, and a command line with the real catalog. */
export function createUser(t: ExecutionContext, files: Readonly<Record<string, string>> = {}) {
  const cli = createTestCli(t).with({
    scenarios: new URL("../scenarios/catalog/", import.meta.url),
  });
  const path = (name: string) => join(cli.directory, name);
  const write = (name: string, text: string) => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
  const read = (name: string) => readFileSync(path(name), "utf8");
  const type = (line: string, ...words: string[]) => cli.type(...line.split(" "), ...words);
  return { cli, path, write, read, type };
}
