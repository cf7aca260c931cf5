/** The case, incident, time range and request that the charts of a report show. */

import { linkText } from "../../sim/parts/text/number-text.ts";
import { hasOwnView, onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { findEnclosing } from "./dom.ts";

/** Times are in µs here, and in seconds in the URL. */
export interface View {
  readonly case?: number | undefined;
  readonly incident?: string | undefined;
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  /** The time of the pinned cursor. */
  readonly t?: number | undefined;
  readonly op?: number | undefined;
  readonly ev?: number | undefined;
  /** The chart in which the reader zoomed, such as "indexes", or "indexes.2" for that panel's second one. */
  readonly panel?: string | undefined;
}

const keys = ["case", "incident", "panel", "from", "until", "t", "op", "ev"] as const;
const isTime = (key: string): boolean => ["from", "until", "t"].includes(key);
const isText = (key: string): boolean => ["incident", "panel"].includes(key);

function parseView(fragment?: string): View {
  const parameters = parseAddress(fragment).values;
  const parsed: Record<string, string | number> = {};
  for (const key of keys) {
    const text = parameters.get(key) ?? "";
    if (isText(key) && text !== "") parsed[key] = text;
    else if (/^\d{1,15}(\.\d*)?$/.test(text))
      parsed[key] = Math.round(Number(text) * (isTime(key) ? 1e6 : 1));
  }
  const { from, until, ...rest }: View = parsed;
  return from! < until! && Number.isSafeInteger(until) ? parsed : rest;
}

type Listener = (view: View, previous: View, isFromLink: boolean) => void;
const listeners: Listener[] = [];
let view = hasOwnView() ? parseView() : {};

export function replaceView(next: View, isFromLink = true): void {
  const previous = view;
  view = next;
  for (const listener of listeners) listener(view, previous, isFromLink);
}

export const getView = (): View => view;

/** Browsers limit how often the URL may change, so the steps of a gesture are `isTransient`. */
export function setView(change: View, { isTransient = false } = {}): void {
  // A link leads to what the reader used last, so a new selection replaces the zoomed chart.
  const isSelection = (change.op ?? change.ev) !== undefined;
  const next = { ...view, ...(isSelection && { panel: undefined }), ...change };
  if (!isTransient && hasOwnView()) {
    const values = keys.map((key) => {
      const value = next[key];
      return [key, isTime(key) && value !== undefined ? linkText(Number(value)) : value];
    });
    // A selection scrolls away from the list or chart, so the Back button returns there.
    const addsEntry = (next.op ?? view.op) !== view.op || next.incident !== view.incident;
    updateAddress(Object.fromEntries(values), { anchor: "", addsEntry });
  }
  replaceView(next, false);
}

export function onViewChange(listener: Listener): void {
  listeners.push(listener);
}

onAddressChange(() => hasOwnView() && replaceView(parseView()));
addEventListener("click", (event) => {
  const link = findEnclosing(event, "[data-keeps-url] a[href^='#']");
  if (!link || event.defaultPrevented) return;
  event.preventDefault();
  replaceView(parseView(link.getAttribute("href")!.slice(1)));
});
