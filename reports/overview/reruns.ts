/** The parts of an overview that `reports/browser/overview.ts` needs to rerun a scenario. */

import type { RunResult } from "../../properties/results/run-result.ts";
import { overviewScript } from "../layout/page-scripts.generated.ts";
import { escapeScript, type Markup, markup, trusted } from "../text/escape.ts";
import { controlStyle, renderControls } from "./controls.ts";

export const rerunStyle = `${controlStyle}
.try{margin-top:4px;padding:6px 0 8px}.try-hint{display:flex;flex:1 1 200px;gap:10px;align-items:center;min-height:34px}.try button{padding:6px 12px;border-color:var(--faint)}:is(.try [role=alert],#address-alert):not(:empty){overflow-wrap:anywhere;margin-top:8px;padding:8px 14px;background:var(--failed-tint);border-left:5px solid var(--failed)}
.try [role=status]{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
.if-changed,.if-running,.if-idle:not(:has(+[hidden])),[data-running] .if-idle,main:has([data-changed]) .if-unchanged{display:none}main:has([data-changed]) .if-changed,[data-running] .if-running{display:inline}.if-running{font-weight:650;color:var(--ok)}
[data-running] [data-part]{opacity:.4;transition:opacity .15s}.scenario .replay{margin-top:12px;gap:4px 12px}.scenario mark{color:var(--ink);background:var(--ok-soft)}.before{display:inline-block;font-size:12px;color:var(--ink)}.scorecard b:has(+.before){margin-right:6px}
@media screen and (min-width:901px) and (min-height:500px){.try{position:sticky;top:0;z-index:2;background:var(--paper)}.try~* :is(a,summary,[tabindex]){scroll-margin-top:120px}}
@media print{.try-hint{display:none}}
`;

/** Follows the script sources of the content security policy. */
export const rerunScripts = `'${overviewScript.digest}'; worker-src blob:`;

/** The script shows the controls, so that a page without scripts has none. */
export const renderRerunPanel = (result: RunResult, id: string, source: object): Markup =>
  markup`<div class="try" hidden><div class="choices">${renderControls(result, `${id}-`)}<p class="try-hint small"><span class="soft if-idle">Choose a value to rerun the simulator.</span><button type="button" hidden>Reset</button><span class="if-running">Simulating…</span></p></div><p role="alert"></p><p role="status"></p><script type="application/json" id="${id}-source">${trusted(escapeScript(source))}</script></div>`;

export const renderSimulator = (base64: string): Markup =>
  markup`<script type="text/plain" id="simulator">${trusted(base64)}</script>
<script>${trusted(overviewScript.text)}</script>`;
