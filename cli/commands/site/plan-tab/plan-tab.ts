/** The form of the playground's second tab. `reports/browser/plan-tab.ts` is its script. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { maxPlanMegabytes } from "../../../../reports/browser/plan-tab-request.ts";
import { type Markup, markup, trusted } from "../../../../reports/text/escape.ts";

const style = `
#plan-form{display:grid;grid-template-columns:1fr 1fr;gap:10px 16px;margin-top:8px;font-size:13px}#plan-form>*{min-width:0}
.plan-drop{padding:10px 14px;border:2px dashed var(--faint);border-radius:6px;background:var(--raised)}.plan-drop label{display:block;margin-bottom:6px}.plan-drop b{font-size:15px}.plan-drop input{font:inherit;max-width:100%;color:var(--ink)}.plan-drop button{padding:2px 10px}
.plan-row{grid-column:1/-1;display:flex;flex-wrap:wrap;gap:8px 12px;align-items:end}.plan-row label{flex:1 1 200px}.plan-row label+label{flex:4 1 300px}
.plan-row input{display:block;width:100%;padding:7px 10px;font:13px var(--mono);color:var(--ink);background:var(--paper);border:1px solid var(--faint);border-radius:4px}
#plan-status,#plan-error{margin-top:8px;overflow-wrap:anywhere}#plan-error:not(:empty){padding:10px 16px;background:var(--failed-tint);border-left:5px solid var(--failed)}
#plan-result .eyebrow{display:none}#plan-result header+section{margin-top:14px}#plan-result #capacity h2+.sub{margin:6px 0 0}#plan-result #capacity .sub+figure{margin-top:4px}
@media (max-width:700px){#plan-form{grid-template-columns:1fr}}
`;

const example = "--wcu 100..2000 --rate 500/s:8h,3000/s:16h";

const renderDropBox = (id: string, title: string, formats: string, isMultiple: boolean): Markup =>
  markup`<div class="plan-drop"><label for="${id}"><b>${title}</b> <span class="soft">${formats}</span></label><input id="${id}" type="file"${isMultiple && markup` multiple`}><button type="button" data-removes="${id}" hidden>Remove</button></div>`;

export const renderPlanTab = (): Markup =>
  markup`<style>${trusted(style)}</style><p>Find out whether your DynamoDB table serves your traffic, and what it costs. <span class="soft">The files (up to ${maxPlanMegabytes} MB) stay in your browser.</span></p>
<form id="plan-form">${renderDropBox("plan-table", "Drop a table definition", "describe-table output, CloudFormation, serverless.yml or Terraform", true)}
${renderDropBox("plan-traffic", "Drop its traffic", "CloudWatch metrics as CSV or JSON, or a request log", false)}
<div class="plan-row"><label>Table name, if the file has several<input id="plan-name" spellcheck="false"></label><label>Options of <code>quorate plan</code>, such as --item-bytes 2KB --scale 2<input id="plan-options" spellcheck="false" autocapitalize="off"></label><button>Plan</button><button type="button" id="plan-cancel" hidden>Cancel</button><button type="button" id="plan-example" data-options="${example}">Show an example</button><a class="button" id="plan-download" download="plan.html" hidden>Download</a></div></form>
<p id="plan-status" role="status"></p><p id="plan-error" role="alert"></p><div id="plan-result"></div>`;

/** The parser is most of the playground's size. Put it last, so that the lab starts without it. */
export function renderTerraformParser(): Markup {
  const file = createRequire(import.meta.url).resolve("@cdktn/hcl2json/main.wasm.gz");
  return markup`<!-- @cdktn/hcl2json, Mozilla Public License 2.0: https://www.npmjs.com/package/@cdktn/hcl2json -->
<script type="text/plain" id="terraform-parser">${trusted(readFileSync(file, "base64"))}</script>`;
}
