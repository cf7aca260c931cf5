/** The static parts of the lab. `reports/browser/playground.ts` fills in the rest. */

import { controlStyle } from "../../../../reports/overview/controls.ts";
import { type Markup, markup } from "../../../../reports/text/escape.ts";
import { coreScenarios } from "../../../../scenarios/catalog/core-scenarios.ts";
import { topics } from "../../../../scenarios/engine/topics.ts";
import type { ListedScenario } from "../../../catalog/listed-scenario.ts";

const starterFile = `# The lab's controls and buttons edit this file. You can edit it too.
systems:
  - system: dynamodb
workload: {rate: 20/s, writes: 50%, keys: 5}
picture: partition
duration: 1min
`;

const controlLabels = {
  database: "Database",
  "write-level": "Write consistency",
  "read-level": "Read consistency",
  lease: "Leader lease",
};
const workloadLabels = {
  rate: "Requests",
  writes: "Writes",
  keys: "Keys",
  itemBytes: "Item size",
  "hot-key": "Hot key",
  index: "GSI",
  duration: "Duration",
};

export function renderLabTab(scenarios: readonly ListedScenario[]): Markup {
  const groups = Object.entries(topics).map(([topic, title]) => {
    const listed = scenarios.filter((each) => each.topic === topic);
    return (
      listed.length > 0 &&
      markup`<optgroup label="${title}">${listed.map(({ name }) => markup`<option>${name}</option>`)}</optgroup>`
    );
  });
  const renderControls = (labels: Record<string, string>) =>
    Object.entries(labels).map(
      ([name, label]) =>
        markup`<label hidden>${label}<select id="lab-${name}" data-control="${name}"></select><em></em></label>`,
    );
  // A topic is a link, so that the browser's Back button restores the user's own file.
  const presets = coreScenarios.map((name) => markup`<a href="#scenario=${name}">${name}</a>`);
  return markup`<div class="lab-start"><nav id="lab-presets" aria-label="Topics">${presets}</nav><div id="lab-answer"></div><label>Scenario <select id="lab-scenario"><option value="">Your own</option>${groups}</select></label><label>Seed <input id="lab-seed" inputmode="numeric" value="7"></label><button type="button" id="lab-next">Next seed</button></div>
<div class="lab-controls">${renderControls(controlLabels)}<details id="lab-workload"><summary>Workload and table</summary><div class="lab-controls">${renderControls(workloadLabels)}</div></details></div>
<div class="lab-board" data-for-result hidden><div><h2><label for="lab-time">1. Select a time</label></h2><div class="lab-timeline"><output id="lab-clock" for="lab-time" aria-live="off"></output><input id="lab-time" type="range" min="0" max="59.9" step="0.1" value="10"><div id="lab-lanes" aria-hidden="true"></div></div><div id="lab-notes"></div></div>
<div><h2>2. Break or heal the cluster at <span id="lab-at"></span></h2><div id="lab-cluster"></div></div></div>
<div class="lab-row"><ul id="lab-faults" aria-label="Faults" tabindex="-1"></ul><span id="lab-busy" hidden>Simulating… <button type="button" id="lab-cancel">Cancel</button></span><label class="lab-picture" hidden>Picture <select id="lab-picture" data-control="picture"></select><em></em></label><button type="button" id="lab-seeds">Run 20 seeds</button><button type="button" id="lab-edit">Edit file</button><button type="button" id="lab-report">Download report</button><button type="button" id="lab-share">Copy link</button></div>
<p id="lab-error" role="alert" hidden></p><p id="lab-status" role="status"></p>
<div id="lab-choices" class="choices"></div><div id="lab-announcements"></div><div id="lab-spread" tabindex="-1"></div><div id="lab-result" data-keeps-url></div>
<div class="lab-file"><h2 data-for-file><label for="lab-text">Scenario file</label></h2><textarea id="lab-text" data-for-file rows="12" spellcheck="false" autocomplete="off" wrap="off" aria-describedby="lab-file-note">${starterFile}</textarea><p id="lab-file-note" class="small" data-for-file></p>
<p class="lab-row"><button type="button" id="lab-run" data-for-file>Run (Ctrl+Enter)</button><button type="button" id="lab-discard" data-for-file>Discard edits</button><button type="button" id="lab-download">Download</button><button type="button" id="lab-open">Open a file…</button><input type="file" id="lab-file" hidden><span class="small soft">You can also drop a scenario file on this tab. It stays in your browser.</span></p>
<p class="replay" data-for-result hidden><code id="lab-replay"></code><span class="small soft">gives the same fingerprint: <code id="lab-fingerprint"></code></span></p></div>`;
}

export const labStyle = `${controlStyle}
#panel-lab{overflow-wrap:anywhere}#panel-lab button{padding:5px 10px;border-color:var(--faint)}
.lab-start,#lab-presets{display:flex;flex-wrap:wrap;gap:6px 12px;align-items:center}.lab-start{margin-bottom:8px;font-size:12px;color:var(--soft)}#lab-presets{gap:6px;margin-right:auto}#lab-presets a{padding:4px 10px;font-size:13px;font-weight:650;text-decoration:none;color:var(--ink);background:var(--ok-tint);border:1px solid var(--ok);border-radius:15px}#lab-presets a:hover{background:var(--ok-soft)}
#lab-answer,#lab-workload:not(:has(label:not([hidden]))){display:none}#lab-workload{margin:0}#lab-workload summary{line-height:29px}
.lab-controls em{line-height:29px}.lab-controls{display:flex;flex-wrap:wrap;gap:8px 12px;align-items:flex-end}.lab-controls label{display:flex;flex-direction:column;font-size:12px;color:var(--soft)}
#panel-lab select,#lab-seed,#lab-text{font:13px var(--sans);padding:4px 6px;color:var(--ink);background:var(--paper);border:1px solid var(--faint);border-radius:4px}.lab-controls select,#lab-scenario,#lab-seed,#lab-next{height:29px;max-width:22em}#lab-seed{width:5em}#lab-scenario{max-width:14em}#lab-scenario:has([value=""]:checked){width:9em}
.lab-board{display:grid;grid-template-columns:minmax(0,4fr) minmax(0,5fr);gap:12px 24px;margin-top:12px}.lab-board h2,.lab-file h2{font-size:15px;margin-bottom:6px}#lab-result>h2{font-size:17px;margin-top:10px}
.lab-timeline{display:grid;grid-template-columns:104px minmax(0,1fr);gap:3px 0;align-items:center;font-size:12px}#lab-clock{font-size:15px;font-weight:650;font-variant-numeric:tabular-nums}#lab-time{margin:0 6px 0 -8px;height:24px;accent-color:var(--ok);cursor:pointer}
#lab-lanes{grid-column:1/-1;position:relative;cursor:pointer;user-select:none;line-height:1.2}#lab-lanes::after{content:"";position:absolute;top:-8px;bottom:24px;left:calc(104px + (100% - 118px)*var(--time,0));border-left:2px solid var(--ink);margin-left:-1px}
#lab-notes{margin-top:6px;font-size:12px;color:var(--soft)}#lab-notes b{margin-right:4px;color:var(--ink)}
#panel-lab [data-look]{background:var(--unknown-tint)}#panel-lab [data-look=serving]{background:var(--ok-soft)}#panel-lab [data-look=standby]{background:var(--grid)}#panel-lab [data-look=down]{background:var(--unknown-soft)}
#lab-cluster{display:grid;gap:6px;max-height:460px;overflow-y:auto;font-size:12px}.lab-zones{display:grid;grid-template-columns:repeat(auto-fit,minmax(190px,1fr));gap:6px}.lab-zone .lab-zones{margin-top:5px}.lab-leaders{display:flex;flex-wrap:wrap;gap:4px 14px}.lab-leaders p{flex-wrap:wrap}.lab-leaders span{padding-right:4px}
.lab-zone{display:flex;flex-wrap:wrap;align-content:flex-start;gap:0 6px;border:2px solid var(--hair);border-radius:8px;padding:5px}.lab-zone>*{flex:0 0 100%;min-width:0}.lab-node{border:2px solid transparent;border-radius:6px;padding:1px 3px 3px;margin-top:4px;text-align:center;line-height:1.4}.lab-role{font-size:14px;font-weight:650}
.lab-replicas{display:flex;flex-wrap:wrap;gap:2px;justify-content:center;list-style:none;margin:0;padding:0}#panel-lab .lab-replicas li{padding:0 4px;font-size:11px;border-radius:3px}#panel-lab .lab-replicas [data-look=standby]{background:var(--paper)}#panel-lab .lab-replicas [data-look=serving]{background:var(--ok);color:var(--paper);font-weight:650}.lab-replicas [data-look=down]{text-decoration:line-through}
#panel-lab .lab-node[data-spare=true]{order:1;flex:0 1 auto;margin:2px 0 0;padding:0;border:0;background:none;color:var(--soft);font-size:11px}[data-spare=true] .lab-role{font:inherit}.lab-node abbr{text-decoration:none}#panel-lab [data-spare=true] :is(.lab-actions,span),.lab-node:not([data-spare=true]) abbr{display:none}
#lab-cluster :is(.lab-zone,.lab-node)[data-partitioned=true]{border:2px dashed var(--unknown)}
.lab-actions{display:flex;gap:3px;align-items:center;justify-content:center}.lab-node .lab-actions{margin-top:4px}.lab-actions span{margin-right:auto;font-size:13px;font-weight:650}#panel-lab .lab-actions button{font-size:12px;font-weight:400;padding:4px 6px;min-height:24px;flex:none}#panel-lab .lab-actions button:hover{border-color:var(--ink)}
#panel-lab .lab-actions [data-action=heal]{background:var(--ok);color:var(--paper);border-color:var(--ok);font-weight:650;padding-inline:12px}
.lab-row,#lab-faults{display:flex;flex-wrap:wrap;gap:6px 8px;align-items:center;font-size:13px}.lab-row{margin:8px 0}#lab-faults{flex:1 1 300px;list-style:none;margin:0;padding:0}
.lab-fault{display:flex;align-items:center;padding-left:10px;background:var(--raised);border:1px solid var(--hair);border-radius:4px}#panel-lab .lab-fault button{border:0;background:none}
#lab-error{margin:8px 0;padding:8px 14px;background:var(--failed-tint);border-left:5px solid var(--failed)}#lab-file-note{color:var(--failed)}#lab-status{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
#lab-choices:not(:empty){margin:14px 0 4px}#lab-announcements ul{margin:8px 0}#lab-spread{outline:0}#lab-result section{margin-top:12px}[data-state=running] :is(#lab-result,#lab-answer){opacity:.45}
.lab-file{margin-top:24px}#lab-text{display:block;width:100%;font-family:var(--mono);line-height:1.5}
@media (max-width:900px){#lab-answer{display:block;width:100%}#lab-cluster{max-height:none}.lab-board{grid-template-columns:minmax(0,1fr)}}
`;
