/**
 * Returns the attributes that `ReturnValues` selects: the old or new item, or only its updated
 * attributes.
 */

import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type { UpdateAction } from "../../../sim/systems/dynamodb/documents/expression.ts";
import { projectDocument } from "../../../sim/systems/dynamodb/documents/project.ts";
import { parseStoredItem } from "./document-text.ts";
import type { WriteResult } from "./write-capacity.ts";

export function selectReturnValues(
  returnValues: string | undefined,
  { before, after }: WriteResult,
  actions: readonly UpdateAction[] = [],
): Document | undefined {
  if (returnValues === undefined || returnValues === "NONE") return undefined;
  const item = parseStoredItem(returnValues.endsWith("_OLD") ? before : after);
  if (item === undefined || returnValues.startsWith("ALL_")) return item;
  return undefinedIfEmpty(
    projectDocument(
      item,
      actions.map(({ path }) => path),
    ),
  );
}

const undefinedIfEmpty = (document: Document): Document | undefined =>
  Object.keys(document).length === 0 ? undefined : document;
