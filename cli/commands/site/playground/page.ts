import { escapeScript, markup, trusted } from "../../../../reports/escape.ts";
import { renderPlainPage } from "../../../../reports/html-page.ts";
import {
  planTabScript,
  playerScript,
  playgroundScript,
} from "../../../../reports/page-scripts.generated.ts";
import { renderSiteNavigation } from "../../../../reports/site/navigation.ts";
import type { ListedScenario } from "../../../catalog/listed-scenario.ts";
import { renderPlanTab, renderTerraformParser } from "../plan-tab/plan-tab.ts";
import { labStyle, renderLabTab } from "./lab-tab.ts";
import { renderTabs, type Tab, tabStyle } from "./tabs.ts";

/**
 * Renders the playground as a single HTML file that contains the simulator and its controls.
 *
 * @param worker the bundle built by `scripts/bundle-playground.ts`
 */
export function playgroundPage(scenarios: readonly ListedScenario[], worker: string): string {
  const tabs: readonly Tab[] = [
    { name: "lab", title: "Lab", content: renderLabTab(scenarios) },
    { name: "plan", title: "Capacity plan", content: renderPlanTab() },
  ];
  const scripts = [playerScript, playgroundScript, planTabScript];
  return renderPlainPage(
    "Quorate: playground",
    markup`<style>${trusted(tabStyle + labStyle)}</style>${renderTabs("Playground", tabs)}
<script type="application/json" id="simulator">${trusted(escapeScript(worker))}</script>
${scripts.map(({ text }) => markup`<script>${trusted(text)}</script>`)}${renderTerraformParser()}`,
    `${scripts.map(({ digest }) => `'${digest}'`).join(" ")} 'wasm-unsafe-eval' blob:; worker-src blob:`,
    { navigation: renderSiteNavigation({ current: "playground", hasPlayground: true }) },
  ).markup;
}
