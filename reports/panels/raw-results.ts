import type { Comparison } from "../../properties/comparison-result.ts";
import type { RunResult } from "../../properties/result.ts";
import { escapeScript, type Markup, markup, trusted } from "../escape.ts";

/** Embeds the run's result in the page as JSON, for tools and for the download link. */
export const renderRawResults = (
  result: RunResult | Comparison,
): Markup => markup`<section id="raw"><h2>Raw results</h2>
<p class="lede">The data behind this page is embedded as JSON in the element <code>results</code>.</p>
<p><a class="button" id="download" download="results.json" href="#results" hidden>Save results.json</a></p>
<script type="application/json" id="results">${trusted(escapeScript(result))}</script></section>
`;
