/**
 * Wraps long lines between words, because a terminal would break them in the middle of a word.
 * Text that a user may copy, such as a command or a path, stays on one line, and so does a table row.
 */

import { stripVTControlCharacters } from "node:util";
import type { Screen } from "./io.ts";

/** Tables are never narrower than this. */
const minWidth = 60;

/** Only output to a terminal is wrapped. Programs that read a pipe get whole lines. */
export function withWordWrap(screen: Screen): Screen {
  if (!screen.isTerminal || !screen.columns) return screen;
  const width = Math.max(minWidth, screen.columns);
  return {
    ...screen,
    write: (text) => screen.write(text.replace(/.+/g, (line) => wrapLine(line, width))),
    // The spread would only copy the current value.
    get isClosed() {
      return screen.isClosed;
    },
  };
}

const joinAlternatives = (patterns: Readonly<Record<string, RegExp>>): string =>
  Object.values(patterns)
    .map(({ source }) => source)
    .join("|");

/** A label is "open", "wrote", or any word that two spaces follow. A path can contain spaces. */
const pathLabel = /(?:open|wrote|\w+ ) /;
const textWithoutClauses = /[^,;]*/;
const fileNameOrExtension = /(?:\/[\w.-]{2,}|\.[a-z]{2,5})/;

const unwrappableLine = new RegExp(
  joinAlternatives({
    commandAfterPrompt: /^\s*(?:\$|replay:) /,
    commandAfterLabel: / {2}npx /,
    stackFrame: /^ {4}at /,
    labeledPath: new RegExp(
      `^${pathLabel.source}${textWithoutClauses.source}${fileNameOrExtension.source}$`,
    ),
    rowOfThreeColumns: /\S {2,}\S.* {2}\S/,
  }),
);

/** The parts of a word. All but the last can contain a space, at which a line must not break. */
const wordPart = joinAlternatives({
  codeSpan: /`[^`]*`/,
  commandToEndOfLine: /npx .*/,
  quotedPath: /(?<= )"[^"]*\/[^"]*"/,
  flagBeforeValue: /--[\w-]+ (?=\S*[\d=])/,
  digitBeforeUnit: /\d (?=%|(?:[mµ]?s|min|h)\b)/,
  otherCharacter: /[^ ]/,
});

const wordWithLeadingSpaces = new RegExp(` *(?:${wordPart})+`, "g");

/** A short label and the gap after it, as in "verdict   The history is linearizable". */
const labelColumn = /^.{0,20}\S {2,}/;
const hangingIndentWidth = 2;

/** Continuation lines start under the text that follows a label, or are indented if there is none. */
function getContinuationIndent(plainLine: string): string {
  const labelWidth = labelColumn.exec(plainLine)?.[0].length;
  return " ".repeat(labelWidth ?? plainLine.search(/\S/) + hangingIndentWidth);
}

/** Color codes take no space on the screen. */
const getVisibleWidth = (text: string): number => stripVTControlCharacters(text).length;

function wrapLine(line: string, width: number): string {
  const plainLine = stripVTControlCharacters(line);
  if (plainLine.length <= width || unwrappableLine.test(plainLine)) return line;
  const indent = getContinuationIndent(plainLine);
  const [firstWord = "", ...otherWords] = line.match(wordWithLeadingSpaces) ?? [];
  const fullLines: string[] = [];
  let currentLine = firstWord;
  for (const word of otherWords) {
    if (getVisibleWidth(currentLine + word) <= width) {
      currentLine += word;
    } else {
      fullLines.push(currentLine);
      currentLine = indent + word.trimStart();
    }
  }
  return [...fullLines, currentLine].join("\n");
}
