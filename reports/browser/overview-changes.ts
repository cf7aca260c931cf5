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

/** Returns the elements of the answer, which contain only text. */
const listLines = (root: ParentNode) =>
  selectAll(".lesson p", root).map((line) => line.querySelector("b") ?? line);

/** If the sentences differ in length, marks everything between their common start and end. */
function markWords(before: string, after: string): (string | Node)[] {
  const [old, words] = [before.split(" "), after.split(" ")];
  const shift = old.length - words.length;
  const start = words.findIndex((word, at) => word !== old[at]);
  const end = words.findLastIndex((word, at) => word !== old[at + shift]);
  const isChanged = (at: number) =>
    at < words.length && (shift === 0 ? words[at] !== old[at] : start <= at && at <= end);
  return words.flatMap((word, at) => {
    const space = at < words.length - 1 ? " " : "";
    if (!isChanged(at)) return word + space;
    return isChanged(at + 1) ? create("mark", word + space) : [create("mark", word), space];
  });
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
