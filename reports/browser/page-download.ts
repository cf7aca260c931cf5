/**
 * The playground's worker writes pages without their script. The playground has that script at its
 * end instead, so that the lab starts before it has loaded.
 */

import { getById } from "./dom.ts";

/** Returns a page that the worker wrote as a complete file. */
export async function completePage(page: string): Promise<Blob> {
  if (document.readyState === "loading")
    await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  const script = `<script>${getById("report-script").textContent}</script>`;
  return new Blob([page.replace("<script></script>", () => script)], { type: "text/html" });
}
