/** Keeps the `details` elements that the reader has opened or closed in the page's address. */

import { hasOwnView, onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { findEnclosing, selectAll } from "./dom.ts";

export const disclosureKeys = ["open", "closed"] as const;

/** Whether each element was open when it was inserted. */
const initialStates = new WeakMap<HTMLDetailsElement, boolean>();

/** An element without an ID is numbered within the nearest element that has one, as in `cases.2`. */
function listDisclosures(): [name: string, element: HTMLDetailsElement][] {
  const counts = new Map<string, number>();
  return selectAll<HTMLDetailsElement>("details").map((element) => {
    if (element.id) return [element.id, element];
    const scope = element.closest("[id]")?.id ?? "";
    counts.set(scope, (counts.get(scope) ?? 0) + 1);
    return [`${scope}.${counts.get(scope)}`, element];
  });
}

const readNames = () =>
  disclosureKeys.map((key) => new Set(parseAddress().values.get(key)?.split(",")));

/** The names of elements that have not been drawn yet stay in the address. */
function writeStates(anchor?: string): void {
  const [open, closed] = readNames() as [Set<string>, Set<string>];
  for (const [name, element] of listDisclosures()) {
    const names = initialStates.get(element) ? closed : open;
    if (element.open === initialStates.get(element)) names.delete(name);
    else names.add(name);
  }
  const format = (names: Set<string>) => [...names].join() || undefined;
  updateAddress({ open: format(open), closed: format(closed) }, { anchor });
}

/** @param setOpen also draws the content of a panel that is drawn on demand */
export function keepDisclosures(
  setOpen = (element: HTMLDetailsElement, isOpen: boolean): void => {
    element.open = isOpen;
  },
): void {
  if (!hasOwnView()) return;
  function restoreStates(selects: (element: HTMLDetailsElement) => boolean): void {
    const [open, closed] = readNames();
    for (const [name, element] of listDisclosures().filter(([, each]) => selects(each))) {
      if (!initialStates.has(element)) initialStates.set(element, element.open);
      if (open!.has(name) || closed!.has(name)) setOpen(element, open!.has(name));
    }
  }
  const restoreInserted = () => restoreStates((element) => !initialStates.has(element));
  const hasDisclosure = (node: Node) =>
    node instanceof HTMLElement && (node.matches("details") || node.querySelector("details"));
  new MutationObserver((changes) => {
    if (changes.some(({ addedNodes }) => [...addedNodes].some(hasDisclosure))) restoreInserted();
  }).observe(document.body, { childList: true, subtree: true });
  // "Expand all" opens the lists in a new panel before the observer could see them closed.
  addEventListener("panelopen", restoreInserted);
  restoreInserted();

  // A link within the page replaces the whole fragment, but closes nothing.
  onAddressChange(() => {
    restoreStates(() => true);
    writeStates();
  });
  addEventListener(
    "toggle",
    () => {
      // An anchor would open its closed panel again, so the enclosing element replaces it.
      const closed = document.getElementById(parseAddress().anchor)?.closest("details:not([open])");
      writeStates(closed ? (closed.parentElement!.closest("[id]")?.id ?? "") : undefined);
    },
    true,
  );
  // The address then leads to the panel that the reader opened last.
  addEventListener("click", (event) => {
    const panel = findEnclosing(event, "details[id]:not([open]) > summary")?.parentElement;
    if (panel) updateAddress({}, { anchor: panel.id });
  });
}
