/** `node --import ./scripts/register.js FILE` runs a file that imports our TypeScript sources. */

import { register } from "node:module";
import { compile } from "./compile.js";

await compile();
process.setSourceMapsEnabled(true);
register("./loader-hooks.js", import.meta.url);
