/** Runs in every ava worker, and loads the compiled copy of the worker's test file. */

import { createRequire } from "node:module";
import test from "ava";
import "./seed-properties.js";
import { root, toCompiledUrl } from "./paths.js";

if (process.env.TEST_WATCHING) await (await import("./compile.js")).compile();

/** @type {typeof import("../cli/process/v8-flags.ts")} */
const { tuneV8 } = await import(toCompiledUrl(new URL("cli/process/v8-flags.ts", root).href));
// Like a short run, tests execute much code briefly.
tuneV8("run");

// ava will require() the TypeScript file next. By then its tests are already declared.
createRequire(import.meta.url).extensions[".ts"] = () => {};
await import(toCompiledUrl(test.meta.file));
