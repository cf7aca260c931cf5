import { countOf } from "../../properties/number-text.ts";
import type { PropertyResult } from "../../properties/result.ts";
import { type Markup, markup } from "../escape.ts";

/**
 * Notes that violations were expected. Without it, a "holds" verdict above a failed check would be
 * confusing.
 */
export function renderExpectedFailureNote(
  properties: readonly PropertyResult[],
): Markup | undefined {
  const count = properties.filter(
    ({ verdict, expected }) => verdict === "broken" && expected === "broken",
  ).length;
  if (count === 0) return undefined;
  const text = countOf(
    count,
    "check was expected to fail, and did",
    "checks were expected to fail, and did",
  );
  return markup`<span class="under"><span class="meant">✖ ${text}</span></span>`;
}
