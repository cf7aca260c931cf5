import { escapeScript, type Markup, markup, trusted } from "../../../reports/escape.ts";
import { plainPage } from "../../../reports/html-page.ts";
import { playerScript, playgroundScript } from "../../../reports/page-scripts.generated.ts";
import { topics } from "../../../scenarios/catalog/topics.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";

const style = `
main{padding-top:20px}h1{font-size:22px}.asked{display:flex;flex-wrap:wrap;gap:10px 20px;align-items:center;margin:14px 0;font-size:13px}.asked label{display:flex;gap:8px;align-items:center}
.asked select,.asked input[type=number]{font:inherit;padding:7px;color:var(--ink);background:var(--paper);border:1px solid var(--hair);border-radius:4px;max-width:22em}.asked input[type=number]{width:9em}
#cuts{display:flex;flex-wrap:wrap;gap:6px}#said{font-size:17px;min-height:3em}[data-state=running] #place{opacity:.45}.film-stage [data-zone]{cursor:pointer}.film-stage [data-zone]:hover{stroke:var(--cut);stroke-width:4}#facts{overflow-wrap:anywhere}
`;

/** One file: the simulator, and a page to ask it. @param worker what `scripts/bundle-playground.ts` makes */
export function playgroundPage(scenarios: readonly ListedScenario[], worker: string): string {
  const groups = Object.entries(topics).map(([topic, title]) => optionsOf(title, scenarios, topic));
  return plainPage(
    "Quorate: playground",
    markup`<style>${trusted(style)}</style><p class="eyebrow"><a href="index.html">Scenarios</a> · <b>Playground</b></p>
<h1 id="question">The simulator in this page</h1>
<div class="asked"><label>scenario <select id="scenario">${groups}</select></label><label>seed <input id="seed" type="number" min="0" value="7"></label><button type="button" id="next">Next seed</button><label id="lease-part" hidden>leader's lease <input id="lease" type="range" min="0" max="7"><output id="lease-text"></output></label><button type="button" id="share">Copy address</button></div>
<p class="small soft">Click a zone while the film runs: from that instant on it is cut off from the others for 4 s.</p><div id="cuts"></div>
<p id="said" aria-live="polite"></p><div id="place"></div><p class="small soft" id="facts"></p>
<script type="application/json" id="film-script">${trusted(escapeScript(playerScript.text))}</script>
<script type="application/json" id="simulator">${trusted(escapeScript(worker))}</script>
<script>${trusted(playgroundScript.text)}</script>`,
    `'${playgroundScript.digest}' blob:; worker-src blob:`,
  ).markup;
}

function optionsOf(
  title: string,
  scenarios: readonly ListedScenario[],
  topic: string,
): Markup | false {
  const own = scenarios.filter((each) => each.topic === topic);
  return (
    own.length > 0 &&
    markup`<optgroup label="${title}">${own.map(({ name }) => markup`<option value="${name}"${name === "leader-zone-outage" && markup` selected`}>${name}</option>`)}</optgroup>`
  );
}
