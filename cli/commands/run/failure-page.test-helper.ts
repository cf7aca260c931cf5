import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutionContext } from "ava";
import { parseHTML } from "linkedom";
import { createTestCli } from "../../commands.test-helper.ts";

export const toPlainSpaces = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

/** Runs the text of a scenario file on seed 1. */
export async function runForPage(t: ExecutionContext, file: string, ...flags: string[]) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "a.yaml"), file);
  const { out, err } = await cli.type(
    "run",
    "a.yaml",
    "--seed",
    "1",
    "--out",
    "run",
    "--report-only",
    ...flags,
  );
  t.is(err, "");
  const report = readFileSync(join(cli.directory, "run/report.html"), "utf8");
  const { document } = parseHTML(report);
  const list = (selector: string): string[] =>
    [...document.querySelectorAll(selector)].map((it) => toPlainSpaces(it.textContent ?? ""));
  return { ...cli, out, report, list };
}
