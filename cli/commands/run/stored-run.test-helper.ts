/** Runs catalog scenarios and scenario files through the CLI, and reads everything that they output. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutionContext } from "ava";
import type { Outcome } from "../../../properties/outcome/outcome.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { createTestCli, type TestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

/** Creates a CLI with the built-in scenarios, in a directory that has the given files. */
export function createCatalogCli(t: ExecutionContext, files: Record<string, string> = {}): TestCli {
  const cli = createTestCli(t).with({ scenarios });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cli.directory, name), text);
  return cli;
}

export interface StoredRun {
  readonly code: number;
  /** The terminal output as it was printed. */
  readonly out: string;
  /** The terminal output on one line, so that wrapping does not affect a match. */
  readonly text: string;
  /** The `outcome:` line, or "" if there is none. */
  readonly outcome: string;
  readonly result: RunResult & { readonly outcome?: Outcome };
  /** The visible text of `report.html`. */
  readonly page: string;
  readonly folder: string;
}

/** @param command the arguments of `run`, separated by spaces */
export async function runAndStore(cli: TestCli, command: string): Promise<StoredRun> {
  const words = command.split(" ");
  const { code, out, err } = await cli.type("run", ...words, "--no-shrink", "--out", "stored");
  if (code > 2) throw new Error(`run ${command} exited with ${code}: ${err}`);
  const folder = join(cli.directory, "stored");
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  return {
    code,
    out,
    text: collapseSpaces(out),
    outcome: /^outcome: .*/m.exec(out)?.[0] ?? "",
    result: JSON.parse(read("results.json")),
    page: extractText(read("report.html")),
    folder,
  };
}

export const collapseSpaces = (text: string): string => text.replaceAll(/\s+/g, " ");

/** Leaves out the raw results, which would contain every figure whatever the page shows. */
export const extractText = (html: string): string =>
  collapseSpaces(
    html.replaceAll(/<(style|script|pre)\b.*?<\/\1>/gs, "").replaceAll(/<[^>]+>/g, " "),
  );
