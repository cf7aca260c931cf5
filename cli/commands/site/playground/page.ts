import { patternSheet } from "../../../../reports/drawing/patterns.ts";
import { renderPlainPage } from "../../../../reports/layout/html-page.ts";
import { overviewNavigation } from "../../../../reports/layout/page-header.ts";
import {
  planTabScript,
  playerScript,
  playgroundEditorScript,
  playgroundScript,
  reportScript,
  studyScript,
} from "../../../../reports/layout/page-scripts.generated.ts";
import { renderSiteNavigation } from "../../../../reports/site/navigation.ts";
import { playgroundStyle } from "../../../../reports/style/sheets.generated.ts";
import { type Markup, markup, trusted } from "../../../../reports/text/escape.ts";
import { renderData } from "../../../../reports/viewer/page-data.ts";
import type { ListedScenario } from "../../../catalog/listed-scenario.ts";
import { renderPlanTab, renderTerraformParser } from "../plan-tab/plan-tab.ts";
import { readScenarioSchema } from "../worker-bundle.ts";
import { renderLabTab } from "./lab-tab.ts";

/**
 * Renders the playground as a single HTML file that contains the simulator and its controls.
 *
 * @param worker the bundle built by `scripts/bundle-playground.ts`
 * @param isForOverview leaves out the site's bar, and the plan tab with its large Terraform parser
 */
export function playgroundPage(
  scenarios: readonly ListedScenario[],
  worker: string,
  { isForOverview = false } = {},
): string {
  const hasPlan = !isForOverview;
  const navigation = isForOverview
    ? overviewNavigation
    : renderSiteNavigation({ current: "playground", hasPlayground: true });
  const tabs: readonly Tab[] = [
    { name: "lab", title: "Lab", content: renderLabTab(scenarios) },
    ...(hasPlan ? [{ name: "plan", title: "Capacity plan", content: renderPlanTab() }] : []),
  ];
  const scripts = [
    playerScript,
    playgroundEditorScript,
    playgroundScript,
    ...(hasPlan ? [planTabScript] : []),
  ];
  // Only these sequences matter inside a script element, and they occur only in literals.
  const workerText = worker.replaceAll(/<(?=\/script|!--)/gi, "\\x3C");
  return renderPlainPage(
    "Quorate: playground",
    markup`<style>${trusted(playgroundStyle)}</style>${patternSheet}${renderTabs("Playground", tabs)}
<script type="text/plain" id="simulator">${trusted(workerText)}</script>
${scripts.map(({ text }) => markup`<script>${trusted(text)}</script>`)}${hasPlan && renderTerraformParser()}
${renderData("schema", readScenarioSchema())}
<script type="text/plain" id="report-script">${trusted(reportScript.text)}</script>
<script type="text/plain" id="study-script">${trusted(studyScript.text)}</script>`,
    `${[...scripts, studyScript].map(({ digest }) => `'${digest}'`).join(" ")} 'wasm-unsafe-eval' blob:; worker-src blob:`,
    { navigation },
  ).markup;
}

interface Tab {
  /** The value of `tab` in the URL. The panel's ID is `panel-NAME`. */
  readonly name: string;
  readonly title: string;
  readonly content: Markup;
}

/** Renders the page's heading, its tabs and their panels. The first tab is selected. */
function renderTabs(heading: string, tabs: readonly Tab[]): Markup {
  const buttons = tabs.map(
    ({ name, title }, index) =>
      markup`<button type="button" role="tab" id="tab-${name}" data-tab="${name}" aria-controls="panel-${name}" aria-selected="${String(index === 0)}" tabindex="${index === 0 ? 0 : -1}">${title}</button>`,
  );
  const panels = tabs.map(
    ({ name, content }, index) =>
      markup`<div role="tabpanel" id="panel-${name}" aria-labelledby="tab-${name}"${index > 0 && markup` hidden`}>${content}</div>
`,
  );
  return markup`<div class="tab-bar"><h1>${heading}</h1><div role="tablist" aria-label="${heading}">${buttons}</div></div>
<noscript><p>The playground needs JavaScript.</p></noscript>
${panels}`;
}
