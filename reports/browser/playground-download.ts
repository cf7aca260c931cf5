/**
 * The playground's worker writes pages without their script and style sheet. The playground has that
 * script at its end instead, so that the lab starts before it has loaded, and uses the same styles.
 */

import { getById } from "./dom.ts";

/** Returns a page that the worker wrote as a complete file. */
export async function completePage(page: string): Promise<Blob> {
  if (document.readyState === "loading")
    await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  // This code is inside a script element, so it must not contain that element's tags.
  const script = document.createElement("script");
  const placeholder = script.outerHTML;
  script.textContent = getById("report-script").textContent;
  // The editor inserts its own style sheet before the page's.
  const style = document.querySelector("head > style:last-of-type")!;
  const complete = page
    .replace("<style></style>", () => style.outerHTML)
    .replace(placeholder, () => script.outerHTML);
  return new Blob([complete], { type: "text/html" });
}
