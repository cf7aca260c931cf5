/**
 * Part of the build: writes the compressed simulator that an overview embeds. It is in
 * dist/bundles/, which every build empties, so it is never older than the command line.
 */

import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { bundleWorker } from "./bundle-worker.ts";

const script = await bundleWorker(`
import { rerunSection } from "./cli/commands/run/overview-rerun.ts";
import { serveRequests } from "./cli/commands/site/playground/serve-requests.ts";
serveRequests(self, { rerun: rerunSection });`);
const target = new URL("../dist/bundles/overview-worker.js.gz", import.meta.url);
writeFileSync(target, gzipSync(script, { level: 9 }));
