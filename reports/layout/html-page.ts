/**
 * The shell of every HTML page: a single self-contained file that opens from disk and makes no
 * network requests.
 */

import { patternSheet } from "../drawing/patterns.ts";
import { pageStyle } from "../style/sheets.generated.ts";
import { type Markup, type MarkupPart, markup, trusted } from "../text/escape.ts";
import { plainPageScript, playerScript, reportScript } from "./page-scripts.generated.ts";

/**
 * The content security policy. Even if a value is left unescaped, the browser runs only our scripts
 * and makes no network requests.
 */
const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src";

export interface PageOptions {
  /** The site's navigation bar. It spans the window, above the page's content. */
  readonly navigation?: Markup | undefined;
}

const renderDocument = (
  title: string,
  scripts: string,
  content: Markup,
): Markup => markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><meta http-equiv="Content-Security-Policy" content="${policy} ${scripts}"><title>${title}</title>
<style>${trusted(pageStyle)}</style></head><body>
${content}</body></html>
`;

export const renderChartPage = (
  title: string,
  content: MarkupPart,
  { navigation }: PageOptions = {},
): Markup =>
  renderDocument(
    title,
    `'${reportScript.digest}' '${playerScript.digest}'`,
    markup`${navigation}${patternSheet}<main>
${content}</main><div id="tip" role="status" hidden></div>
<script>${trusted(reportScript.text)}</script>`,
  );

/**
 * Renders a page without time-series charts.
 * @param scripts the script sources that the policy allows in addition to the animation script
 */
export function renderPlainPage(
  title: string,
  content: MarkupPart,
  scripts = "",
  { navigation }: PageOptions = {},
): Markup {
  const body = markup`${navigation}<main>${content}</main>`;
  const hasPanels = body.markup.includes("<details");
  return renderDocument(
    title,
    `'${plainPageScript.digest}' '${playerScript.digest}' ${scripts}`.trim(),
    markup`${body}${hasPanels && markup`<script>${trusted(plainPageScript.text)}</script>`}`,
  );
}

/** Adds a paragraph to the end of a complete page. */
export const appendNote = (page: string, note: string | undefined): string =>
  note === undefined
    ? page
    : page.replace("</main>", () => markup`<p class="small soft note">${note}</p></main>`.markup);
