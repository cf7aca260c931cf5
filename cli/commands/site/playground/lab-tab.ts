/** The static parts of the lab. `reports/browser/playground.ts` fills in the rest. */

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
  const presets = coreScenarios.map((name) => markup`<a href="#scenario=${name}">${name}</a>`);
  return markup`<div class="lab-start"><nav id="lab-presets" aria-label="Topics">${presets}</nav><div id="lab-answer"></div><label>Scenario <select id="lab-scenario"><option value="">Your own</option>${groups}</select></label><label>Seed <input id="lab-seed" inputmode="numeric" value="7"></label><button type="button" id="lab-next">Next seed</button></div>
<div class="lab-controls">${renderControls(controlLabels)}<details id="lab-workload"><summary>Workload and table</summary><div class="lab-controls">${renderControls(workloadLabels)}</div></details></div>
<div class="lab-board" data-for-result hidden><div><h2><label for="lab-time">1. Select a time</label></h2><div class="lab-timeline"><output id="lab-clock" for="lab-time" aria-live="off"></output><input id="lab-time" type="range" min="0" max="59.9" step="0.1" value="10"><div id="lab-lanes" aria-hidden="true"></div></div><div id="lab-notes"></div></div>
<div><h2>2. <span id="lab-step"></span> at <span id="lab-at"></span></h2><div id="lab-cluster"></div></div></div>
<div class="lab-row"><ul id="lab-faults" aria-label="Faults" tabindex="-1"></ul><span id="lab-busy" hidden>Simulating… <button type="button" id="lab-cancel">Cancel</button></span><label class="lab-picture" hidden>Picture <select id="lab-picture" data-control="picture"></select><em></em></label><button type="button" id="lab-seeds">Run 20 seeds</button><button type="button" id="lab-undo" data-step="undo" data-for-file>Undo</button><button type="button" id="lab-edit" data-for-file>Edit file</button><button type="button" id="lab-report">Download report</button><button type="button" id="lab-share">Copy link</button></div>
<p id="lab-error" role="alert" hidden></p>
<div id="lab-choices" class="choices"></div><div id="lab-announcements"></div><div id="lab-spread" tabindex="-1"></div><div id="lab-result" data-keeps-url></div>
<div class="lab-file"><h2 id="lab-file-heading" data-for-file>Scenario file</h2>
<p class="lab-row"><button type="button" id="lab-run" data-for-file>Run</button><button type="button" id="lab-suggest" data-for-file>Suggest</button><button type="button" data-step="undo" data-for-file>Undo</button><button type="button" id="lab-redo" data-step="redo" data-for-file>Redo</button><button type="button" id="lab-download" data-for-file>Download lab.yaml</button><button type="button" id="lab-open">Open a file…</button><input type="file" id="lab-file" hidden><span class="small soft">You can also drop a scenario file on this tab. It stays in your browser.</span></p>
<scenario-editor id="lab-editor" data-for-file>${starterFile}</scenario-editor><pre id="lab-printed-text" data-for-file></pre>
<p id="lab-status" role="status"></p><div id="lab-file-help" class="small" data-for-file><p id="lab-file-errors" role="status"></p><p id="lab-file-note"></p><div id="lab-key-help"></div><p id="lab-file-keys" class="soft">Ctrl+Space suggests keys and values, ↓ and Enter insert one, and Ctrl+Enter runs the file.</p></div>
<p class="replay" data-for-result hidden><code id="lab-replay"></code><span class="small soft">gives the same fingerprint: <code id="lab-fingerprint"></code></span></p></div>`;
}
