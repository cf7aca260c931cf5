/** Shows the picture and animation of the incident that the reader or the URL selects. */

import { hasOwnView, updateAddress } from "./address.ts";
import { nameFileInCommands, selectAll } from "./dom.ts";
import { readData } from "./page-data.ts";
import { getView, onViewChange, setView } from "./view-state.ts";

let showSelected: ((isFromLink: boolean) => void) | undefined;
onViewChange((_view, _previous, isFromLink) => showSelected?.(isFromLink));

const toNumber = (text?: string) => (text === undefined ? undefined : Number(text));

/** Call this before `mountCharts`, because it keeps the first picture's original markup. */
export function mountIncidents(root: ParentNode, mountCharts: (root: ParentNode) => void): void {
  const section = root.querySelector<HTMLElement>("#incidents");
  if (!section || section.onclick) return;
  // The list of incidents is between the pictures and the animation.
  const [pictures, animation] = selectAll(".stage", section) as [HTMLElement, HTMLElement];
  const rows = selectAll("[data-incident]", section);
  const initialParts = selectAll(".stage > *", section).map(({ outerHTML }) => outerHTML);
  const initialRow = rows.find((row) => row.ariaCurrent === "true");
  let current = initialRow;

  showSelected = (isFromLink) => {
    const { case: number = 1, incident } = getView();
    // The timeline of any other case is among the initial parts, or in that case's details.
    const keepsRow = Object.keys(getView()).length > 0 && Number(current?.dataset.case) === number;
    const row =
      rows.find(
        ({ dataset }) => dataset.incident === incident && Number(dataset.case) === number,
      ) ?? (keepsRow ? current : initialRow);
    if (row === current) return;
    current = row;
    // The position in the address is that of the previous animation.
    if (!isFromLink && hasOwnView()) updateAddress({ film: undefined, frame: undefined });
    for (const each of rows) each.ariaCurrent = String(each === row);
    row?.closest("details")?.setAttribute("open", "");
    const parts = row?.dataset.parts
      ?.split(" ")
      .map((part) => initialParts[Number(part)] ?? readData<string>(`part-${part}`, section));
    // The parts are this page's own escaped markup.
    pictures.innerHTML = (parts ?? initialParts).join("");
    animation.replaceChildren(...selectAll(".animation", pictures));
    // The first animation was copied after its player had started.
    animation.querySelector(".film")?.classList.remove("film-plays");
    nameFileInCommands(animation);
    mountCharts(pictures);
  };
  section.onclick = (event) => {
    const target = event.target as HTMLElement;
    const data = target.closest<HTMLElement>("[data-incident]")?.dataset;
    if (!data || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const [number, from, until, op] = [
      data.case,
      data.from,
      data.until,
      target.dataset.example,
    ].map(toNumber);
    const cleared = { t: undefined, ev: undefined, panel: undefined };
    setView({ case: number, incident: data.incident, from, until, op, ...cleared });
  };
  showSelected(true);
}
