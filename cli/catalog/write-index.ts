/** The last step of the build: writes the index of the compiled scenarios, and lets the command be run. */

import { chmodSync, rmSync, writeFileSync } from "node:fs";
import { describeScenarios } from "./describe-scenarios.ts";
import { indexOf } from "./scenario-index.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
rmSync(indexOf(scenarios), { force: true });
writeFileSync(indexOf(scenarios), JSON.stringify(await describeScenarios({ scenarios })));

// npx does so only the first time that it sees this folder: after a new build it was refused.
chmodSync(new URL("../main.js", import.meta.url), 0o755);
