import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { escapeScript, type Markup, markup, trusted } from "../text/escape.ts";

/** Embeds the content of `results.json` in the page, for tools and for the download link. */
export const renderRawResults = (result: object): Markup =>
  renderDisclosure(
    "raw",
    "Raw results",
    "Where is the data behind this page?",
    markup`<p class="lede">It is embedded as JSON in the element <code>results</code>.</p>
<p class="note"><a class="button" id="download" download="results.json" href="#results" hidden>Save results.json</a></p>
<script type="application/json" id="results">${trusted(escapeScript(result))}</script>`,
  );
