/** `node --import ./scripts/register.js FILE` runs a file that imports our TypeScript sources. */

import Module from "node:module";
import { compile } from "./compile.js";
import { load, resolve } from "./loader-hooks.js";

await compile();
process.setSourceMapsEnabled(true);
// Node 20 has only a loader thread, which costs a round trip for every import.
const registerHooks = Reflect.get(Module, "registerHooks");
if (registerHooks) registerHooks({ load, resolve });
else Module.register("./loader-hooks.js", import.meta.url);
