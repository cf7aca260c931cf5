/** Part of the build: `quorate site` puts this script into its playground. */

import { mkdirSync, writeFileSync } from "node:fs";
import { bundlePlayground } from "./bundle-playground.ts";

const dist = new URL("../dist/", import.meta.url);
mkdirSync(dist, { recursive: true });
writeFileSync(new URL("playground.js", dist), await bundlePlayground());
