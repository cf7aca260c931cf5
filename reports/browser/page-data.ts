import { inflateRaw } from "pako";

const cache = new WeakMap<Element, unknown>();

function inflateText(base64: string): string {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return new TextDecoder().decode(inflateRaw(bytes));
}

/** Returns a value that `renderData` embedded. It is decoded only once. */
export function readData<Value>(name: string, root: ParentNode = document): Value | undefined {
  const element = root.querySelector<HTMLScriptElement>(`script[data-name="${CSS.escape(name)}"]`);
  if (!element) return undefined;
  if (!cache.has(element)) {
    const { type, text } = element;
    cache.set(element, JSON.parse(type === "application/json" ? text : inflateText(text)));
  }
  return cache.get(element) as Value;
}
