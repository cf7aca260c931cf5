/**
 * A request's expression attribute names ("#name") and values (":value"), and which of them have
 * been used.
 */

import type { AttributeValue, Document } from "./document.ts";

export interface Substitutions {
  readonly names: Readonly<Record<string, string>>;
  readonly values: Document;
  readonly usedNames: Set<string>;
  readonly usedValues: Set<string>;
}

export const substitutions = (
  names: Readonly<Record<string, string>> = {},
  values: Document = {},
): Substitutions => ({ names, values, usedNames: new Set(), usedValues: new Set() });

// Plain property access is safe, because no inherited property starts with "#" or ":".

export function resolveNamePlaceholder(
  definitions: Substitutions,
  placeholder: string,
): string | undefined {
  definitions.usedNames.add(placeholder);
  return definitions.names[placeholder];
}

export function resolveValuePlaceholder(
  definitions: Substitutions,
  placeholder: string,
): AttributeValue | undefined {
  definitions.usedValues.add(placeholder);
  return definitions.values[placeholder];
}
