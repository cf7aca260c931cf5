/** The script of a report: charts, panels, deep links and buttons. */

import { convertPanelId } from "../../cli/migrations/report-links.ts";
import { onAddressChange, parseAddress, readFragment } from "./address.ts";
import { enableCopyButtons, findEnclosing, nameFileInCommands, readJson } from "./dom.ts";
import { mountInspector } from "./inspector.ts";
import { enablePanels, findOrDraw, findTimeline, reveal } from "./panels.ts";
import { getView } from "./view-state.ts";
import { drawForPrinting, mountViewer } from "./viewer.ts";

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

/** Returns the ID of the element that the URL fragment leads to. The inspector follows `op` and `ev`. */
function findTargetId(): string | undefined {
  const [view, { anchor }] = [getView(), parseAddress()];
  if (anchor) return anchor;
  if (Object.keys(view).length === 0) return undefined;
  if (view.op !== undefined || view.ev !== undefined) return undefined;
  const panel = view.panel ?? (view.t === undefined ? "lead" : "timeline");
  return panel === "lead" ? undefined : `case-${view.case ?? 1}-${panel}`;
}

function followLink(): void {
  const section = document.getElementById(`case-${getView().case}`);
  if (section) reveal(section);
  const id = findTargetId();
  const target = id && findElementOrAncestor(id);
  if (!target) return;
  reveal(target);
  target.scrollIntoView();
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
addEventListener("beforeprint", drawForPrinting);

const download = document.querySelector<HTMLAnchorElement>("#download");
if (download) {
  const results = `${JSON.stringify(readJson("results"), null, 2)}\n`;
  download.href = URL.createObjectURL(new Blob([results], { type: "application/json" }));
  download.hidden = false;
}

followLink();
