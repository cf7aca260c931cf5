import { escapeScript, type Markup, markup, trusted } from "../../../../reports/escape.ts";
import { renderPlainPage } from "../../../../reports/html-page.ts";
import { playerScript, playgroundScript } from "../../../../reports/page-scripts.generated.ts";
import { topics } from "../../../../scenarios/catalog/topics.ts";
import type { ListedScenario } from "../../../catalog/listed-scenario.ts";
import { renderTabs, type Tab, tabStyle } from "./tabs.ts";

const style = `
main{padding-top:20px}h1{font-size:22px}.asked{display:flex;flex-wrap:wrap;gap:10px 20px;align-items:center;margin:14px 0;font-size:13px}.asked label{display:flex;gap:8px;align-items:center}
.asked select,.asked input[type=number]{font:inherit;padding:7px;color:var(--ink);background:var(--paper);border:1px solid var(--hair);border-radius:4px;max-width:22em}.asked input[type=number]{width:9em}
#cuts{display:flex;flex-wrap:wrap;gap:6px}#said{font-size:17px;min-height:3em}[data-state=running] #place{opacity:.45}.film-stage [data-zone]{cursor:pointer}.film-stage [data-zone]:hover{stroke:var(--cut);stroke-width:4}#facts{overflow-wrap:anywhere}
`;

/**
 * Renders the playground as a single HTML file that contains the simulator and its controls.
 *
 * @param worker the bundle built by `scripts/bundle-playground.ts`
 */
export function playgroundPage(scenarios: readonly ListedScenario[], worker: string): string {
  const groups = Object.entries(topics).map(([topic, title]) =>
    renderOptionGroup(title, scenarios, topic),
  );
  const tabs: readonly Tab[] = [
    {
      name: "lab",
      title: "Lab",
      content: markup`<h2 id="question">Run the simulator in your browser</h2>
<div class="asked"><label>scenario <select id="scenario">${groups}</select></label><label>seed <input id="seed" type="number" min="0" value="7"></label><button type="button" id="next">Next seed</button><label id="lease-part" hidden>leader lease <input id="lease" type="range" min="0" max="7"><output id="lease-text"></output></label><button type="button" id="share">Copy link</button></div>
<p class="small soft">Click a zone during the animation to isolate it from the other zones for 4 s.</p><div id="cuts"></div>
<p id="said" aria-live="polite"></p><div id="place"></div><p class="small soft" id="facts"></p>
`,
    },
    { name: "plan", title: "Capacity plan", content: markup`` },
  ];
  const scripts = [playgroundScript];
  return renderPlainPage(
    "Quorate: playground",
    markup`<style>${trusted(style + tabStyle)}</style>${renderTabs("Playground", tabs)}
<script type="application/json" id="film-script">${trusted(escapeScript(playerScript.text))}</script>
<script type="application/json" id="simulator">${trusted(escapeScript(worker))}</script>
${scripts.map(({ text }) => markup`<script>${trusted(text)}</script>`)}`,
    `${scripts.map(({ digest }) => `'${digest}'`).join(" ")} blob:; worker-src blob:`,
  ).markup;
}

function renderOptionGroup(
  title: string,
  scenarios: readonly ListedScenario[],
  topic: string,
): Markup | false {
  const topicScenarios = scenarios.filter((each) => each.topic === topic);
  return (
    topicScenarios.length > 0 &&
    markup`<optgroup label="${title}">${topicScenarios.map(({ name }) => markup`<option value="${name}"${name === "leader-zone-outage" && markup` selected`}>${name}</option>`)}</optgroup>`
  );
}
