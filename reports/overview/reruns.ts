/** The parts of an overview that `reports/browser/overview.ts` needs to rerun a scenario. */

import type { RunResult } from "../../properties/results/run-result.ts";
import { overviewScript } from "../layout/page-scripts.generated.ts";
import { escapeScript, type Markup, markup, trusted } from "../text/escape.ts";
import { renderControls } from "./controls.ts";

/** Follows the script sources of the content security policy. */
export const rerunScripts = `'${overviewScript.digest}'; worker-src blob:`;

/** The script shows the controls, so that a page without scripts has none. */
export const renderRerunPanel = (result: RunResult, id: string, source: object): Markup =>
  markup`<div class="try" hidden><div class="choices">${renderControls(result, `${id}-`)}<p class="try-hint small"><span class="soft if-idle">Choose a value to rerun the simulator.</span><button type="button" hidden>Reset</button><span class="if-running">Simulating…</span></p></div><p role="alert"></p><p role="status"></p><script type="application/json" id="${id}-source">${trusted(escapeScript(source))}</script></div>`;

export const renderSimulator = (base64: string): Markup =>
  markup`<script type="text/plain" id="simulator">${trusted(base64)}</script>
<script>${trusted(overviewScript.text)}</script>`;
