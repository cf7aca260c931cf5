/** Compares a chart with its golden file. `npm run golden` rewrites the file for visual review. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import type { ExecutionContext } from "ava";
import { patterns } from "./drawing/patterns.ts";
import { chartStyle, themeStyle } from "./style/sheets.generated.ts";
import type { Markup } from "./text/escape.ts";

const folder = new URL("./test/golden/", import.meta.url);

const fonts = ":root{--sans:system-ui,sans-serif;--mono:monospace}svg{background:var(--paper)}";

/** The template rounds coordinates to 0.1, so identical charts have identical text. */
export function matchesGolden(t: ExecutionContext, name: string, picture: Markup): void {
  const sheet = '<?xml-stylesheet href="chart.css"?>\n';
  matchesFile(t, `${name}.svg`, `${sheet}${svgFile(picture.markup)}`);
}

/** Compares the style sheet that the golden files refer to. */
export function matchesGoldenStyle(t: ExecutionContext): void {
  matchesFile(t, "chart.css", `${themeStyle}\n${fonts}\n${chartStyle}\n`);
}

function matchesFile(t: ExecutionContext, name: string, found: string): void {
  const file = new URL(name, folder);
  if (process.env.UPDATE_GOLDEN === "1") {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, found);
  }
  const hint = `${name} differs from its stored picture; look at it, then run "npm run golden reports"`;
  t.is(found, readFileSync(file, "utf8"), hint);
}

/** Wraps a chart as a standalone SVG file that a browser renders as it appears in the report. */
function svgFile(svg: string): string {
  const [opening = ""] = /^<svg[^>]*>/.exec(svg) ?? [];
  const root = opening.replace("<svg", '<svg xmlns="http://www.w3.org/2000/svg"');
  return `${root}${patterns.markup}${svg.slice(opening.length)}\n`;
}
