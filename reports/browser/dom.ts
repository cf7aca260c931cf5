/** DOM helpers for the page scripts. */

/** The size in pixels at which charts are drawn for a sheet of paper. It leaves room for a caption. */
export const [printWidth, maxPrintHeight] = [720, 780];

export const selectAll = <Found extends Element = HTMLElement>(
  selector: string,
  root: ParentNode = document,
): Found[] => [...root.querySelectorAll<Found>(selector)];

/** Returns an element that the page is known to contain. */
export const getById = <Found extends Element = HTMLElement>(id: string): Found =>
  document.getElementById(id) as Element as Found;

export const readJson = <Value>(id: string): Value => JSON.parse(getById(id).textContent);

export const findEnclosing = <Found extends Element = HTMLElement>(
  event: Event,
  selector: string,
): Found | null => (event.target instanceof Element ? event.target.closest<Found>(selector) : null);

export function setAttributes(
  element: Element,
  attributes: Readonly<Record<string, string | number>>,
): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
}

export function appendSvg(
  parent: Element,
  tag: string,
  attributes: Readonly<Record<string, string | number>>,
): Element {
  const element = document.createElementNS(parent.namespaceURI, tag);
  setAttributes(element, attributes);
  return parent.appendChild(element);
}

export const splitWords = (text: string): string[] =>
  text.toLowerCase().split(/\s+/).filter(Boolean);

/** Each button copies the element that its `data-copy` names, or selects it if the clipboard is unavailable. */
export function enableCopyButtons(): void {
  for (const button of selectAll("button[data-copy][hidden]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      const code = getById(button.dataset.copy!);
      const select = (): void => getSelection()?.selectAllChildren(code);
      if (!navigator.clipboard) return select();
      navigator.clipboard.writeText(code.textContent).then(() => {
        button.textContent = "Copied";
      }, select);
    });
  }
}

/** A report may have been renamed. A name that cannot be quoted for every shell is not used. */
export function nameFileInCommands(root: ParentNode = document): void {
  const path = new URLSearchParams(
    `path=${location.pathname.replace(/[+&]/g, encodeURIComponent)}`,
  ).get("path")!;
  const name = /\/([\p{L}\p{M}\d_ .,+&#@=()'-]+\.html?)$/u.exec(path)?.[1]?.replace(/^-/, "./-");
  if (name === undefined) return;
  const word = /^[\w./-]+$/.test(name) ? name : `"${name}"`;
  for (const { firstChild: text } of selectAll("code", root))
    if (text instanceof Text)
      text.data = text.data.replace(/^(npx quorate \w+) report\.html(?!\S)/, `$1 ${word}`);
}

export function saveFile(download: string, content: Blob): void {
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement("a"), { href, download }).click();
  URL.revokeObjectURL(href);
}
