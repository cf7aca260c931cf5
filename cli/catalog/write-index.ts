/** The last build step: writes the index of the compiled scenarios and makes the CLI executable. */

import { chmodSync, rmSync, writeFileSync } from "node:fs";
import { describeScenarios } from "./describe-scenarios.ts";
import { scenarioIndexUrl } from "./listed-scenario.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
rmSync(scenarioIndexUrl(scenarios), { force: true });
writeFileSync(scenarioIndexUrl(scenarios), JSON.stringify(await describeScenarios({ scenarios })));

// npx sets the executable bit only on first use, so a rebuilt file would fail with "permission
// denied".
chmodSync(new URL("../main.js", import.meta.url), 0o755);
