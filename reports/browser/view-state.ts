/** What the reader is looking at. It is kept in the URL fragment, so that a link restores it. */

import { linkText } from "../../sim/parts/text/number-text.ts";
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
  readonly film?: string | undefined;
  /** The panel in which the reader zoomed, such as "indexes". */
  readonly panel?: string | undefined;
}

const keys = ["case", "incident", "panel", "from", "until", "t", "op", "ev", "film"] as const;
const isTime = (key: string): boolean => ["from", "until", "t"].includes(key);
const isText = (key: string): boolean => ["incident", "film", "panel"].includes(key);

function parseFragment(fragment = location.hash): View {
  const parameters = new URLSearchParams(
    fragment.slice(1).replace(/%26|%3D/gi, decodeURIComponent),
  );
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

function writeFragment(): void {
  const own = keys.flatMap((key) => {
    const value = view[key];
    if (value === undefined) return [];
    return `${key}=${isTime(key) ? linkText(Number(value)) : encodeURIComponent(value)}`;
  });
  history.replaceState(null, "", `#${own.join("&")}`);
}

type Listener = (view: View, previous: View) => void;
const listeners: Listener[] = [];
/** The playground uses the fragment for its scenario. */
const usesUrl = (): boolean => !document.querySelector("[data-keeps-url]");
let view = usesUrl() ? parseFragment() : {};

export function replaceView(next: View): void {
  const previous = view;
  view = next;
  for (const listener of listeners) listener(view, previous);
}

export const getView = (): View => view;

/** Browsers limit how often the URL may change, so the steps of a gesture are `isTransient`. */
export function setView(change: View, { isTransient = false } = {}): void {
  replaceView({ ...view, ...change });
  if (!isTransient && usesUrl()) writeFragment();
}

export function onViewChange(listener: Listener): void {
  listeners.push(listener);
}

addEventListener("hashchange", () => usesUrl() && replaceView(parseFragment()));
addEventListener("click", (event) => {
  const link = findEnclosing(event, "[data-keeps-url] a[href^='#']");
  if (!link || event.defaultPrevented) return;
  event.preventDefault();
  replaceView(parseFragment(link.getAttribute("href")!));
});
