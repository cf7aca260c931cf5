/**
 * Keeps a page's view in the fragment of its address, as in `#anchor&key=value&key=value`.
 * The scripts of a page share the fragment, so each one changes only its own keys.
 */

export type AddressValues = Readonly<Record<string, string | number | undefined>>;

export interface AddressOptions {
  /** The ID of the element to scroll to. By default the anchor stays, and "" removes it. */
  readonly anchor?: string | undefined;
  /** Adds a history entry, so that the Back button undoes the change. */
  readonly addsEntry?: boolean;
}

/** A longer view is kept only in the history entry, so it survives a reload but cannot be shared. */
export const maxFragmentLength = 16_000;

/** The playground's address is its scenario, so the report inside it keeps no view there. */
export const hasOwnView = (): boolean => !document.querySelector("[data-keeps-url]");

/** Returns the fragment without its "#", and still percent-encoded. */
export const readFragment = (): string => history.state ?? location.hash.slice(1);

export function parseAddress(fragment = readFragment()) {
  // Some chat and mail programs also encode the separators.
  const text = fragment.includes("=")
    ? fragment
    : fragment.replace(/%26|%3D/gi, decodeURIComponent);
  const [first = ""] = text.split("&", 1);
  const anchor = first.includes("=") ? "" : first;
  return {
    anchor: [...new URLSearchParams(anchor).keys()].join(""),
    values: new URLSearchParams(text.slice(anchor.length)),
  };
}

/** Returns the current fragment with these changes. A value of undefined removes its key. */
export function formatFragment(changes: AddressValues, newAnchor?: string): string {
  const { anchor, values } = parseAddress();
  for (const [key, value] of Object.entries(changes))
    if (value === undefined) values.delete(key);
    else values.set(key, String(value));
  const query = String(values).replaceAll("%2C", ",");
  return [encodeURIComponent(newAnchor ?? anchor), query].filter(Boolean).join("&");
}

/** Returns false if the view is too long for a link. */
export function updateAddress(
  changes: AddressValues,
  { anchor, addsEntry = false }: AddressOptions = {},
): boolean {
  const fragment = formatFragment(changes, anchor);
  const fits = fragment.length <= maxFragmentLength;
  // Browsers limit how often the address may change.
  if (fragment !== readFragment())
    history[addsEntry ? "pushState" : "replaceState"](
      fits ? null : fragment,
      "",
      fits && fragment ? `#${fragment}` : location.href.split("#")[0],
    );
  return fits;
}

/** Calls the listener after the reader follows a link within the page, or goes back or forward. */
export function onAddressChange(listener: () => void): void {
  addEventListener("hashchange", () => history.state === null && listener());
  // Two views that are too long for a link have the same address.
  addEventListener("popstate", () => history.state !== null && listener());
}
