/** Shows the reader what a rerun has changed in a section of the overview. */

import { selectAll } from "./dom.ts";

const create = (tag: string, textContent: string, className = "") =>
  Object.assign(document.createElement(tag), { textContent, className });

/** Returns the figures of the table, by their row and column. */
const listFigures = (root: ParentNode) =>
  new Map(
    selectAll(".scorecard tbody tr", root).flatMap((row, index, { length }) =>
      selectAll("td[data-heading] > b", row).map(
        (figure) =>
          [`${index}/${length} ${figure.parentElement!.dataset.heading}`, figure] as const,
      ),
    ),
  );

/** Returns the elements of the setup and the answer, which contain only text. */
const listLines = (root: ParentNode) =>
  selectAll(".setup, .lesson p", root).map((line) => line.querySelector("b") ?? line);

/** Marks the words between the sentences' common start and their common end. */
function markWords(before: string, after: string): (string | Node)[] {
  const [old, words] = [before.split(/(?<= )/), after.split(/(?<= )/)];
  const start = words.findIndex((word, at) => word !== old[at]);
  if (start === -1) return [after];
  const end = words.findLastIndex((word, at) => word !== old[at + old.length - words.length]) + 1;
  const changed = words
    .slice(start, Math.max(start + 1, end))
    .join("")
    .trimEnd();
  const prefix = words.slice(0, start).join("");
  return [prefix, create("mark", changed), after.slice(prefix.length + changed.length)];
}

export function markChanges(shown: ParentNode, next: ParentNode): void {
  const earlierLines = listLines(shown);
  const split = (line?: HTMLElement) => line?.textContent.split(/(?<=\. )/) ?? [];
  for (const [index, line] of listLines(next).entries()) {
    const before = split(earlierLines[index]);
    line.replaceChildren(
      ...split(line).flatMap((sentence, at) =>
        before.includes(sentence) ? sentence : markWords(before[at] ?? "", sentence),
      ),
    );
  }
  const earlierFigures = listFigures(shown);
  const read = ({ textContent }: HTMLElement) => textContent.replace(/^[▲✖]\s/, "");
  for (const [key, figure] of listFigures(next)) {
    const before = read(earlierFigures.get(key) ?? figure);
    if (before !== read(figure)) figure.after(" ", create("span", `before: ${before}`, "before"));
  }
}
