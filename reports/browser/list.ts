/** Sorts and filters the tables of the page that lists stored runs. */

import { getById, readFragment, selectAll, splitWords } from "./dom.ts";

const rows = selectAll("tbody tr");
const rowTexts = rows.map((row) => row.textContent.toLowerCase());
const search = getById<HTMLInputElement>("find");

function filterRows(): void {
  const words = splitWords(search.value);
  for (const [index, row] of rows.entries())
    row.hidden = !words.every((word) => rowTexts[index]!.includes(word));
  for (const section of selectAll("section"))
    section.hidden = selectAll("tbody tr", section).every((row) => row.hidden);
  const visible = rows.filter((row) => !row.hidden).length;
  getById("found").textContent = words.length === 0 ? "" : `${visible} of ${rows.length}`;
  history.replaceState(
    null,
    "",
    words.length === 0 ? location.pathname : `#${encodeURIComponent(search.value)}`,
  );
}
search.parentElement!.hidden = false;
search.addEventListener("input", filterRows);

/** Compares by leading number if both cells have one, and otherwise as text. */
const compareCells = (one: string, other: string): number =>
  Number.parseFloat(one) - Number.parseFloat(other) || (one < other ? -1 : one > other ? 1 : 0);

for (const heading of selectAll<HTMLTableCellElement>("thead th")) {
  const button = document.createElement("button");
  button.type = "button";
  button.append(...heading.childNodes);
  heading.append(button);
  button.addEventListener("click", () => {
    const direction = heading.getAttribute("aria-sort") === "ascending" ? -1 : 1;
    for (const other of selectAll("th", heading.parentElement!)) other.removeAttribute("aria-sort");
    heading.setAttribute("aria-sort", direction > 0 ? "ascending" : "descending");
    const body = heading.closest("table")!.tBodies[0]!;
    const readCell = (row: HTMLTableRowElement): string =>
      row.cells[heading.cellIndex]!.textContent.trim();
    body.append(
      ...[...body.rows].sort(
        (one, other) => direction * compareCells(readCell(one), readCell(other)),
      ),
    );
  });
}

if (location.hash.length > 1) {
  search.value = readFragment();
  filterRows();
}
