/** Sorts and filters the tables of the page that lists stored runs. */

import { onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { keepFields } from "./address-fields.ts";
import { getById, selectAll, splitWords } from "./dom.ts";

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
}
search.parentElement!.hidden = false;
keepFields({ find: [search] }, filterRows);
filterRows();

/** Compares by leading number if both cells have one, and otherwise as text. */
const compareCells = (one: string, other: string): number =>
  Number.parseFloat(one) - Number.parseFloat(other) || (one < other ? -1 : one > other ? 1 : 0);

/** Returns a function that sorts the table as the address says: `sort-1=-3` is descending by column 3. */
function enableSorting(table: HTMLTableElement, index: number): () => void {
  const key = `sort-${index + 1}`;
  const headings = selectAll("thead th", table);
  const body = table.tBodies[0]!;
  const unsorted = [...body.rows];
  const readOrder = () => Number(parseAddress().values.get(key));
  function sort(): void {
    const [column, direction] = [Math.abs(readOrder()) - 1, Math.sign(readOrder())];
    for (const [at, heading] of headings.entries())
      heading.ariaSort = at !== column ? null : direction > 0 ? "ascending" : "descending";
    const readCell = (row: HTMLTableRowElement) => row.cells[column]?.textContent.trim() ?? "";
    body.append(
      ...unsorted.toSorted(
        (one, other) => direction * compareCells(readCell(one), readCell(other)),
      ),
    );
  }
  for (const [at, heading] of headings.entries()) {
    const button = document.createElement("button");
    button.type = "button";
    button.append(...heading.childNodes);
    heading.append(button);
    button.addEventListener("click", () => {
      updateAddress({ [key]: readOrder() === at + 1 ? -(at + 1) : at + 1 });
      sort();
    });
  }
  return sort;
}

for (const sort of selectAll<HTMLTableElement>("table").map(enableSorting)) {
  onAddressChange(sort);
  sort();
}
