/** The script of a report: charts, panels, deep links and buttons. */

import { convertPanelId } from "../../cli/migrations/report-links.ts";
import { onAddressChange, parseAddress, readFragment } from "./address.ts";
import {
  enableCopyButtons,
  findEnclosing,
  nameFileInCommands,
  readJson,
  selectAll,
} from "./dom.ts";
import { mountInspector } from "./inspector.ts";
import { enablePanels, findOrDraw, findTimeline, reveal } from "./panels.ts";
import { getView } from "./view-state.ts";
import { mountViewer } from "./viewer.ts";

/** If a page lacks an element such as `case-2-checks-all`, the link leads to `case-2-checks`. */
function findElementOrAncestor(id: string): HTMLElement | null {
  const [, number] = /^case-(\d+)-timeline$/.exec(convertPanelId(id)) ?? [];
  if (number) return findTimeline(Number(number));
  const parentId = id.slice(0, 80).replace(/-[^-]*$/, "");
  // A comparison has one case, so the IDs of its panels have no prefix.
  return (
    findOrDraw(id) ??
    findOrDraw(id.replace(/^case-1-/, "")) ??
    (parentId === id ? null : findElementOrAncestor(parentId))
  );
}

/** Returns the place that the reader used last. The inspector and the player follow their own keys. */
function findPlace(): string | undefined {
  const { panel, op, ev, t, from, incident, case: number } = getView();
  if (panel !== undefined) return panel;
  if ((op ?? ev) !== undefined || parseAddress().values.has("film")) return undefined;
  if (incident !== undefined) return "incidents";
  if (t !== undefined) return "timeline";
  if (number !== undefined) return "details";
  return from === undefined ? undefined : "lead";
}

/** A hidden chart has no height until it is drawn, which would move the target after the scroll. */
function show(target: Element): void {
  reveal(target);
  mountViewer(document);
}

function followAnchor(anchor: string): void {
  const target = findElementOrAncestor(anchor);
  if (!target) return;
  show(target);
  // A case whose timeline is in the lead picture does not repeat it.
  const [, number] = /^case-(\d+)$/.exec(anchor) ?? [];
  (findTimeline(Number(number))?.closest(".pane") ?? target).scrollIntoView();
}

function followLink(): void {
  const { case: number } = getView();
  const section = document.getElementById(`case-${number}`);
  if (section) reveal(section);
  const { anchor } = parseAddress();
  if (anchor) return followAnchor(anchor);
  const [name, position = 1] = findPlace()?.split(".") ?? [];
  if (!name) return;
  const scope =
    document.getElementById(name) ?? findElementOrAncestor(`case-${number ?? 1}-${name}`);
  if (!scope) return;
  show(scope);
  const figure = name !== "details" && selectAll(".viewer", scope)[Number(position) - 1];
  // A picture on the first screen stays below the answer.
  if (figure) figure.scrollIntoView({ block: "nearest" });
  else scope.scrollIntoView();
}
onAddressChange(followLink);
// A link to the current fragment causes no hashchange, but the reader may have closed its panel.
document.addEventListener("click", (event) => {
  const link = findEnclosing(event, "a[href^='#']");
  if (link?.getAttribute("href") === `#${readFragment()}` && !event.defaultPrevented) followLink();
});

enablePanels();
enableCopyButtons();
nameFileInCommands();
mountInspector();
mountViewer(document);
addEventListener("panelopen", () => mountViewer(document));

const download = document.querySelector<HTMLAnchorElement>("#download");
if (download) {
  const results = `${JSON.stringify(readJson("results"), null, 2)}\n`;
  download.href = URL.createObjectURL(new Blob([results], { type: "application/json" }));
  download.hidden = false;
}

followLink();
