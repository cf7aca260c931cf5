import { stripVTControlCharacters } from "node:util";
import type { Screen } from "./io.ts";

/** Wraps long lines between words on a terminal. Programs that read a pipe get whole lines. */
export function withWordWrap(screen: Screen): Screen {
  if (!screen.isTerminal || !screen.columns) return screen;
  // Tables are never narrower than this.
  const width = Math.max(60, screen.columns);
  const write = (text: string) => screen.write(text.replace(/.+/g, (it) => wrapLine(it, width)));
  return {
    ...screen,
    write,
    get isClosed() {
      return screen.isClosed;
    },
  };
}

/** A command, a stack frame, a label with a path (which may have spaces), or a row of a table. */
const verbatimLine =
  /^\s*(\$|replay:) | {2}npx |^ {4}at |^(open|wrote|\w+ ) [^,;]*(\/[\w.-]{2,}|\.[a-z]{2,5})$|\S {2,}\S.* {2}\S/;

/** Commands, quoted paths, a flag with its value and a number with its unit count as one word. */
const wordPattern =
  / *(?:`[^`]*`|npx .*|(?<= )"[^"]*\/[^"]*"|--[\w-]+ (?=\S*[\d=])|\d (?=%|(?:[mµ]?s|min|h)\b)|[^ ])+/g;

const measure = (text: string): number => stripVTControlCharacters(text).length;

function wrapLine(line: string, width: number): string {
  const plain = stripVTControlCharacters(line);
  if (plain.length <= width || verbatimLine.test(plain)) return line;
  const indent = " ".repeat(/^.{0,20}\S {2,}/.exec(plain)?.[0].length ?? plain.search(/\S/) + 2);
  const [first = "", ...words] = line.match(wordPattern) ?? [];
  const lines = [first];
  for (const word of words) {
    const fits = measure(lines.at(-1) + word) <= width;
    lines.push(fits ? lines.pop() + word : indent + word.trimStart());
  }
  return lines.join("\n");
}
