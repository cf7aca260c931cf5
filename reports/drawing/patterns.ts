import { type Markup, markup, trusted } from "../text/escape.ts";

/**
 * Stripes and dots in the background color, laid over colored shapes so that no status or outcome
 * depends on color alone. All charts on a page share one definition.
 */
export const patterns: Markup = trusted(`<defs>
<pattern id="diagonal" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="paper-ink" width="2.6" height="6"/></pattern>
<pattern id="vertical" width="6" height="6" patternUnits="userSpaceOnUse"><rect class="paper-ink" width="3" height="6"/></pattern>
<pattern id="dots" width="4" height="4" patternUnits="userSpaceOnUse"><circle class="paper-ink" cx="1" cy="1" r=".9"/><circle class="paper-ink" cx="3" cy="3" r=".9"/></pattern>
</defs>`);

export const patternSheet: Markup = markup`<svg class="sheet" width="0" height="0" aria-hidden="true">${patterns}</svg>`;
