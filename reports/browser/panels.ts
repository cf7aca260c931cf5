/** Switches between the cases of a report, and draws collapsed panels when they are opened. */

import { keepDisclosures } from "./disclosures.ts";
import { selectAll } from "./dom.ts";
import { onViewChange, setView } from "./view-state.ts";

const cases = selectAll(".case");
const switcher = document.querySelector<HTMLSelectElement>("#case-switcher");
const expandButton = document.querySelector<HTMLElement>("#expand-all");

const listPanels = (root?: ParentNode) => selectAll<HTMLDetailsElement>(".panel", root);
const listVisiblePanels = () => listPanels().filter((panel) => !panel.closest("[hidden]"));
/** "Expand all" controls the panels of every case, so that all of them print, and the lists in them. */
const listExpandablePanels = () =>
  selectAll<HTMLDetailsElement>("#details details").filter(
    (each) => !each.closest("[hidden]:not(.case)"),
  );

/** Opens a panel. The first time, this draws its content and dispatches `panelopen`. */
function openPanel(panel: HTMLDetailsElement): void {
  panel.open = true;
  const source = panel.querySelector(":scope > noscript");
  if (!source) return;
  // The text is this page's own escaped markup. Scripts in a contextual fragment run on insertion.
  source.replaceWith(document.createRange().createContextualFragment(source.textContent));
  panel.dispatchEvent(new Event("panelopen", { bubbles: true }));
}

function setOpen(panel: HTMLDetailsElement, isOpen: boolean): void {
  if (isOpen) openPanel(panel);
  else panel.open = false;
}

function updateExpandButton(): void {
  if (!expandButton) return;
  const isExpanded = listExpandablePanels().every((panel) => panel.open);
  expandButton.textContent = isExpanded ? "Collapse all" : "Expand all";
}

function selectCase(section: Element): void {
  for (const each of cases) each.hidden = each !== section;
  if (switcher) switcher.value = section.id;
  updateExpandButton();
}

/** Selects the case and opens the panels that contain the element. */
export function reveal(element: Element): void {
  const section = element.closest(".case");
  if (section) selectCase(section);
  for (let each: Element | null = element; each; each = each.parentElement)
    if (each instanceof HTMLDetailsElement) openPanel(each);
}

export const findTimeline = (caseNumber: number) =>
  document.querySelector<HTMLElement>(`[data-chart=timeline][data-case="${caseNumber}"]`);

/** Returns the element with this ID, drawing the collapsed panel that contains it if necessary. */
export function findOrDraw(id: string): HTMLElement | null {
  const attribute = ` id="${id.replaceAll("&", "&amp;")}"`;
  if (!document.getElementById(id)) {
    const source = selectAll(".panel > noscript").find((each) =>
      each.textContent.includes(attribute),
    );
    if (source) reveal(source);
  }
  return document.getElementById(id);
}

/** Opens the same panels in the new case, so that the reader can compare a chart between cases. */
function switchCase(id: string): void {
  const getKind = (panel: Element): string => panel.id.replace(/^case-\d+-/, "");
  const isOpen = new Map(listVisiblePanels().map((panel) => [getKind(panel), panel.open]));
  const section = document.getElementById(id)!;
  selectCase(section);
  for (const panel of listPanels(section)) setOpen(panel, isOpen.get(getKind(panel)) ?? panel.open);
  setView({
    case: Number(id.replace("case-", "")),
    op: undefined,
    ev: undefined,
    incident: undefined,
    panel: undefined,
  });
}

export function enablePanels(): void {
  if (switcher) selectCase(document.getElementById(switcher.value)!);
  switcher?.addEventListener("change", () => switchCase(switcher.value));
  for (const controls of selectAll(".switcher [hidden]")) controls.hidden = false;
  document.addEventListener(
    "toggle",
    ({ target }) => {
      if (target instanceof HTMLDetailsElement && target.open) openPanel(target);
      updateExpandButton();
    },
    true,
  );
  onViewChange((view, previous) => {
    const section = view.case !== previous.case && document.getElementById(`case-${view.case}`);
    if (section) selectCase(section);
  });
  keepDisclosures(setOpen);
  expandButton?.addEventListener("click", () => {
    const isOpen = listExpandablePanels().some((panel) => !panel.open);
    // Opening a panel draws it, so its own lists exist only afterward.
    for (const panel of listExpandablePanels()) setOpen(panel, isOpen);
    for (const list of listExpandablePanels()) setOpen(list, isOpen);
  });
}
