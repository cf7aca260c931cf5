/**
 * Attribute access by name and by path. Names come from users and can be `__proto__` or
 * `constructor`.
 */

import type { AttributeValue, Document } from "./document.ts";
import type { Path } from "./expression.ts";

export const getAttribute = (document: Document, name: string): AttributeValue | undefined =>
  Object.hasOwn(document, name) ? document[name] : undefined;

/** Sets an attribute in place. Use it only on a document that is not shared yet. */
export function setAttribute(
  document: Record<string, AttributeValue>,
  name: string,
  value: AttributeValue,
): void {
  if (name !== "__proto__") document[name] = value;
  else {
    Object.defineProperty(document, name, {
      value,
      configurable: true,
      enumerable: true,
      writable: true,
    });
  }
}

/**
 * Returns the value at a path, or undefined if it is missing or an intermediate value has the wrong
 * type.
 */
export function valueAt(document: Document, path: Path): AttributeValue | undefined {
  let value = getAttribute(document, path[0] as string);
  for (let index = 1; index < path.length && value !== undefined; index += 1) {
    value = getElement(value, path[index]!);
  }
  return value;
}

/** Returns a map's element by name or a list's element by index. */
export function getElement(
  value: AttributeValue,
  step: string | number,
): AttributeValue | undefined {
  if (typeof step === "number") return "L" in value ? value.L[step] : undefined;
  return "M" in value ? getAttribute(value.M, step) : undefined;
}

/** Groups values by the element of their path at `depth`. */
export function groupByPathStep<Value>(
  values: readonly Value[],
  depth: number,
  getPath: (value: Value) => Path,
): Map<string | number, Value[]> {
  const groups = new Map<string | number, Value[]>();
  for (const value of values) {
    const step = getPath(value)[depth]!;
    const group = groups.get(step);
    if (group === undefined) groups.set(step, [value]);
    else group.push(value);
  }
  return groups;
}
