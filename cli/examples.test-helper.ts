/**
 * Runs the example commands in help text and docs, and compares their output with the documented
 * output.
 */

import type { ExecutionContext } from "ava";
import type { TestCli } from "./commands.test-helper.ts";

interface Example {
  readonly words: readonly string[];
  /** The expected output. "…" matches part of a line or any number of whole lines. */
  readonly shown: readonly string[];
}

/**
 * Extracts each command after "$ npx quorate" and the output below it, up to the next command or
 * the end of its code block. In help text, which has no code blocks, a blank line ends the output.
 */
function parseExamples(text: string): readonly Example[] {
  const found: { words: readonly string[]; shown: string[] }[] = [];
  let open: { shown: string[] } | undefined;
  const hasCodeBlocks = text.includes("```");
  for (const line of text.split("\n")) {
    const typed = /^ *\$ npx quorate (.*)$/.exec(line);
    if (typed !== null) {
      const words = typed[1]!.match(/"[^"]*"|\S+/g)!.map((word) => word.replace(/^"(.*)"$/, "$1"));
      const example = { words, shown: [] };
      found.push(example);
      open = example;
    } else if (hasCodeBlocks ? line.startsWith("```") : line.trim() === "") open = undefined;
    else open?.shown.push(line);
  }
  return found;
}

/** The indentation of the help text is not part of the expected output. */
const pattern = (shown: readonly string[], indent: number): RegExp => {
  const lines = shown.map((line) => line.slice(indent));
  const parts = lines.map((line) =>
    line === "…"
      ? "(?:[^\n]*\n)*?"
      : `${line
          .split("…")
          .map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&"))
          .join("[^\n]*")}\n`,
  );
  return new RegExp(`^${parts.join("")}$`);
};

/** Runs every example in a text and returns the number of examples. */
export async function runExamples(
  t: ExecutionContext,
  { type }: TestCli,
  text: string,
  indent: number,
): Promise<number> {
  const found = parseExamples(text);
  for (const { words, shown } of found) {
    const { out, err } = await type(...words);
    t.regex(out + err, pattern(shown, indent), `quorate ${words.join(" ")}`);
  }
  return found.length;
}
