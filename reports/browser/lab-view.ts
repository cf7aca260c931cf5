/** Shows the worker's reply in the lab, and the cluster at the selected time. */

import type { RowFrame } from "../viewer/chart.ts";
import { layOutChart } from "../viewer/draw-chart.ts";
import { findEnclosing, getById, selectAll } from "./dom.ts";
import { mountInspector } from "./inspector.ts";
import type { LabFault, LabView, NodeStatus } from "./lab-protocol.ts";
import { showTooltip } from "./tooltip.ts";
import { replaceView } from "./view-state.ts";
import { mountViewer } from "./viewer.ts";

export const timeSlider = getById<HTMLInputElement>("lab-time");

/** Returns the selected time in microseconds. */
export const getSelectedTime = (): number => Math.round(timeSlider.valueAsNumber * 1e6);

export function listActiveFaults({ faults }: LabView, place: string): readonly LabFault[] {
  const at = getSelectedTime();
  return faults.filter(
    ({ places, from, until }) => places.includes(place) && from <= at && at < until,
  );
}

function showChoices(html: string): void {
  const element = getById("lab-choices");
  const focused = element.querySelector<HTMLInputElement>(":focus");
  element.innerHTML = html;
  selectAll<HTMLInputElement>(":checked", element)
    .find(({ name }) => name === focused?.name)
    ?.focus({ preventScroll: true });
}

/** Hides the editor for a scenario that has no file. */
export function showEditor(isShown: boolean): void {
  for (const element of selectAll("[data-for-file]")) element.hidden = !isShown;
}

export function showControls(view: LabView): void {
  const { controls, choices } = view;
  showChoices(choices);
  const seed = getById<HTMLInputElement>("lab-seed");
  if (document.activeElement !== seed) seed.value = view.seed;
  for (const select of selectAll<HTMLSelectElement>("[data-control]")) {
    const { value = "", options = [], reason = "" } = controls[select.dataset.control!] ?? {};
    select.replaceChildren(...options.map(([option, label]) => new Option(label, option)));
    select.value = value;
    select.disabled = false;
    select.hidden = options.length === 0;
    select.nextElementSibling!.textContent = reason;
    select.parentElement!.hidden = select.hidden && reason === "";
  }
}

/** Returns a function that puts the focus back after the lab has been drawn again. */
function saveFocus(): () => void {
  const focused = document.activeElement;
  const focusedPlace = focused?.closest<HTMLElement>("[data-place]")?.dataset.place;
  const wasInFaults = getById("lab-faults").contains(focused);
  return () => {
    const place = selectAll("[data-place]").find(({ dataset }) => dataset.place === focusedPlace);
    const buttons = place ? selectAll(":scope > .lab-actions button:not([hidden])", place) : [];
    const sameButton = buttons.find(({ ariaLabel }) => ariaLabel === focused?.ariaLabel);
    (sameButton ?? buttons[0])?.focus({ preventScroll: true });
    if (wasInFaults) getById("lab-faults").focus({ preventScroll: true });
  };
}

export function showView(view: LabView, time: number | undefined): void {
  const restoreFocus = saveFocus();
  replaceView({});
  for (const element of selectAll("[data-for-result]")) element.hidden = false;
  // The worker has escaped all text. Scripts that innerHTML inserts do not run.
  for (const [name, html] of Object.entries(view.html)) getById(`lab-${name}`).innerHTML = html;
  // The other panels of a report are not on this page.
  for (const link of selectAll("#lab-result a[href^='#case-']")) link.removeAttribute("href");
  mountInspector();
  mountViewer(document);
  showLanes(view);
  getById("lab-step").textContent =
    view.state.file === undefined ? "See the cluster" : "Break or heal the cluster";
  getById("lab-replay").textContent = view.replay;
  getById("lab-fingerprint").textContent = view.fingerprint;
  getById("lab-status").textContent = view.headline;
  // The slider moves in steps of 0.1 s, and stops at the last step before the end.
  const lastTime = Math.ceil(view.duration / 1e5 - 1) / 10;
  const requestedTime = time ?? timeSlider.valueAsNumber;
  timeSlider.max = String(lastTime);
  timeSlider.value = String(requestedTime <= lastTime ? requestedTime : lastTime / 2);
  showTime(view);
  restoreFocus();
}

/** The style sheet aligns the slider with this margin. */
const laneMargin = 104;
/** The page scales the lanes on paper and in a narrow window, so positions are shares of this. */
let laneFrame: RowFrame | undefined;

export function showLanes({ lanes }: LabView): void {
  const element = getById("lab-lanes");
  const { svg, frame } = layOutChart(lanes, { width: element.clientWidth, left: laneMargin });
  element.innerHTML = svg.markup;
  laneFrame = frame;
  showCursor();
}

getById("lab-lanes").onpointermove = (event) =>
  showTooltip(findEnclosing(event, "[data-tip]")?.dataset.tip ?? "", event.clientX, event.clientY);
getById("lab-lanes").onpointerleave = () => showTooltip("");

function showCursor(): void {
  const { x, width } = laneFrame!;
  getById("lab-lanes").style.setProperty("--cursor", String(x(getSelectedTime()) / width));
}

/** Returns the time in seconds at a horizontal position over the lanes. */
export function findLaneTime(clientX: number): number {
  const box = getById("lab-lanes").getBoundingClientRect();
  const { left, right, width, span } = laneFrame!;
  const x = ((clientX - box.left) / box.width) * width;
  return (((x - left) / (right - left)) * span.until) / 1e6;
}

export function showTime(view: LabView): void {
  const at = getSelectedTime();
  const text = `${(at / 1e6).toFixed(1)} s`;
  getById("lab-clock").textContent = text;
  getById("lab-at").textContent = text;
  timeSlider.setAttribute("aria-valuetext", text);
  showCursor();
  for (const element of selectAll("[data-place]")) {
    const place = element.dataset.place!;
    const active = listActiveFaults(view, place);
    const isPartitioned = active.some(({ condition }) => condition === "partitioned");
    element.dataset.partitioned = String(isPartitioned);
    // A leader target always accepts faults, because leadership passes to another node.
    const acceptsFaults = active.length === 0 || element.closest(".lab-leaders") !== null;
    for (const button of selectAll(":scope > .lab-actions button", element))
      button.hidden =
        view.state.file === undefined ||
        (button.dataset.action === "heal" ? active.length === 0 : !acceptsFaults);
    const node = view.nodes.find(({ name }) => name === place);
    const status = node?.statuses.findLast(({ from }) => from <= at);
    if (status === undefined) continue;
    element.dataset.spare = String(status.replicas?.length === 0 && active.length === 0);
    showStatus(element, status, isPartitioned);
  }
}

function showStatus(node: HTMLElement, status: NodeStatus, isPartitioned: boolean): void {
  const { text, look, replicas } = status;
  node.dataset.look = look;
  // The replicas of a running node already show its roles.
  const isRepeated = replicas?.length && look !== "down" && look !== "paused";
  node.querySelector(".lab-role")!.textContent = [!isRepeated && text, isPartitioned && "isolated"]
    .filter(Boolean)
    .join(", ");
  const items = (replicas ?? []).map((replica) => {
    const item = document.createElement("li");
    item.textContent = replica.text;
    item.dataset.look = replica.look;
    return item;
  });
  node.querySelector(".lab-replicas")!.replaceChildren(...items);
}
