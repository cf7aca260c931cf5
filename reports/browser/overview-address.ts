/** Keeps the chosen values of an overview in its address, as in `#scenario-2&scenario-2.quorum=1`. */

import { getById, selectAll } from "./dom.ts";

const inputs = selectAll<HTMLInputElement>(".try input");

const getKey = (input: HTMLInputElement) => `${input.closest("section")!.id}.${input.dataset.name}`;

function formatFragment(anchor: string): string {
  const values = inputs
    .filter(({ checked, defaultChecked }) => checked && !defaultChecked)
    .map((input) => new URLSearchParams({ [getKey(input)]: input.value }));
  return [anchor, ...values].join("&");
}

/** Adds the chosen values to the links within the page, and to the playground's way back. */
export function updateLinks(): void {
  for (const link of selectAll("a[href^='#']"))
    link.setAttribute("href", formatFragment(link.getAttribute("href")!.split("&")[0]!));
  for (const link of selectAll<HTMLAnchorElement>("a[data-playground]"))
    link.search = formatFragment(link.closest("section")!.id);
}

export function writeAddress(anchor: string): void {
  getById("address-alert").textContent = "";
  history.replaceState(null, "", `#${formatFragment(anchor)}`);
}

/** Selects the values of the address, and reports those that the page does not offer. */
export function readAddress(): void {
  const entries = [...new URLSearchParams(location.hash.slice(1))];
  const anchor = entries[0]?.[1] === "" ? document.getElementById(entries[0][0]) : null;
  for (const input of inputs) input.checked = input.defaultChecked;
  const problems = entries.slice(anchor ? 1 : 0).flatMap(([key, value]) => {
    const choices = inputs.filter((input) => getKey(input) === key);
    const chosen = choices.find((input) => input.value === value);
    if (chosen) {
      chosen.checked = true;
      return [];
    }
    const reason = choices[0]
      ? `expected one of ${choices.map((input) => input.value).join(", ")}`
      : "the page has no such section or control";
    return `Ignored "${`${key}${value && "="}${value}`.slice(0, 80)}" in the address: ${reason}.`;
  });
  const alert = getById("address-alert");
  alert.textContent = problems.join(" ");
  (problems.length > 0 ? alert : anchor)?.scrollIntoView();
}
