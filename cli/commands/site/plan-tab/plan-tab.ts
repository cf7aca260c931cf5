/** The form of the playground's second tab. `reports/browser/plan-tab.ts` is its script. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { maxPlanMegabytes } from "../../../../reports/browser/plan-tab-request.ts";
import { planTabStyle } from "../../../../reports/style/sheets.generated.ts";
import { type Markup, markup, trusted } from "../../../../reports/text/escape.ts";

const example = "--wcu 100..2000 --rate 500/s:8h,3000/s:16h";

const renderDropBox = (id: string, title: string, formats: string, isMultiple: boolean): Markup =>
  markup`<div class="plan-drop"><label for="${id}"><b>${title}</b> <span class="soft">${formats}</span></label><input id="${id}" type="file"${isMultiple && markup` multiple`}><button type="button" data-removes="${id}" hidden>Remove</button></div>`;

export const renderPlanTab = (): Markup =>
  markup`<style>${trusted(planTabStyle)}</style><p>Find out whether your DynamoDB table serves your traffic, and what it costs. <span class="soft">The files (up to ${maxPlanMegabytes} MB) stay in your browser.</span></p>
<form id="plan-form">${renderDropBox("plan-table", "Drop a table definition", "describe-table output, CloudFormation, serverless.yml or Terraform", true)}
${renderDropBox("plan-traffic", "Drop its traffic", "CloudWatch metrics as CSV or JSON, or a request log", false)}
<div class="plan-row"><label>Table name, if the file has several<input id="plan-name" spellcheck="false"></label><label>Options of <code>quorate plan</code>, such as --rate 500/s --item-bytes 2KB or --help<input id="plan-options" spellcheck="false" autocapitalize="off"></label><button>Plan</button><button type="button" id="plan-cancel" hidden>Cancel</button><button type="button" id="plan-example" data-options="${example}">Show an example</button><a class="button" id="plan-download" download="plan.html" hidden>Download</a></div></form>
<p id="plan-status" role="status"></p><p id="plan-error" role="alert"></p><div id="plan-result"></div>`;

/** The parser is most of the playground's size. Put it last, so that the lab starts without it. */
export function renderTerraformParser(): Markup {
  const file = createRequire(import.meta.url).resolve("@cdktn/hcl2json/main.wasm.gz");
  return markup`<!-- @cdktn/hcl2json, Mozilla Public License 2.0: https://www.npmjs.com/package/@cdktn/hcl2json -->
<script type="text/plain" id="terraform-parser">${trusted(readFileSync(file, "base64"))}</script>`;
}
