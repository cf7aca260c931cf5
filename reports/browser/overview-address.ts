/** Keeps the chosen values of an overview in its address, as in `#scenario-2&scenario-2.quorum=1`. */

import { formatFragment, parseAddress, updateAddress } from "./address.ts";
import { disclosureKeys } from "./disclosures.ts";
import { getById, selectAll } from "./dom.ts";

const inputs = selectAll<HTMLInputElement>(".try input");

const getKey = (input: HTMLInputElement) => `${input.closest("section")!.id}.${input.dataset.name}`;

const listOwnKeys = () =>
  [...parseAddress().values.keys()].filter((key) => !disclosureKeys.some((each) => each === key));

/** Returns the chosen values, and removes the others that the address has. */
const listValues = () =>
  Object.fromEntries([
    ...listOwnKeys().map((key) => [key, undefined]),
    ...inputs
      .filter(({ checked, defaultChecked }) => checked && !defaultChecked)
      .map((input) => [getKey(input), input.value]),
  ]);

/** Adds the chosen values to the links within the page, and to the playground's way back. */
export function updateLinks(): void {
  const format = (anchor: string) =>
    formatFragment({ ...listValues(), open: undefined, closed: undefined }, anchor);
  for (const link of selectAll("a[href^='#']"))
    link.setAttribute(
      "href",
      `#${format(parseAddress(link.getAttribute("href")!.slice(1)).anchor)}`,
    );
  for (const link of selectAll<HTMLAnchorElement>("a[data-playground]"))
    link.search = format(link.closest("section")!.id);
}

export function writeAddress(anchor: string): void {
  getById("address-alert").textContent = "";
  updateAddress(listValues(), { anchor });
}

/** Selects the values of the address, and reports those that the page does not offer. */
export function readAddress(): void {
  const address = parseAddress();
  const anchor = document.getElementById(address.anchor);
  const entries = [
    ...(address.anchor && !anchor ? [[address.anchor, ""] as const] : []),
    ...[...address.values].filter(([key]) => listOwnKeys().includes(key)),
  ];
  for (const input of inputs) input.checked = input.defaultChecked;
  const problems = entries.flatMap(([key, value]) => {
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
