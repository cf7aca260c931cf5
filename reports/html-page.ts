/** What all pages are made of: one file that opens from disk and asks nobody for anything. */

import { chartWidth, plotLeft, plotRight } from "./drawing/frame.ts";
import { patternSheet } from "./drawing/patterns.ts";
import { type Markup, markup, type Part, trusted } from "./escape.ts";
import { playerScript, reportScript, zoomScript } from "./page-scripts.generated.ts";
import { chartStyle } from "./style/chart-style.ts";
import { pageStyle } from "./style/page-style.ts";
import { theme } from "./style/theme.ts";

/**
 * Even if a value slipped through unescaped, a browser that obeys this runs nothing but our script
 * and asks nobody for anything.
 */
const policy = "default-src 'none'; style-src 'unsafe-inline'; script-src";

const document = (title: string, scripts: string, content: Markup): Markup => markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><meta http-equiv="Content-Security-Policy" content="${policy} ${scripts}"><title>${title}</title>
<style>${trusted(theme + pageStyle + chartStyle)}</style></head><body>
${content}</body></html>
`;

/** A page with charts over time, and the run's result in it. */
export const htmlPage = (title: string, content: Part): Markup =>
  document(
    title,
    `'${reportScript.digest}' '${playerScript.digest}' '${zoomScript.digest}'`,
    markup`${patternSheet}<main data-plot="${String(plotLeft)} ${String(plotRight)} ${String(chartWidth)}">
${content}</main><div id="tip" role="status" hidden></div>
<script>${trusted(reportScript.text)}</script><script>${trusted(zoomScript.text)}</script>`,
  );

/** A page without them. @param scripts what its policy allows beside the film's script */
export const plainPage = (title: string, content: Part, scripts = ""): Markup =>
  document(title, `'${playerScript.digest}' ${scripts}`.trim(), markup`<main>${content}</main>`);
