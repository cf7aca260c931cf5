/** Runs in every ava worker, and loads the compiled copy of the worker's test file. */

import { createRequire } from "node:module";
import test from "ava";
import "./seed-properties.js";
import { toCompiledUrl } from "./paths.js";

// ava will require() the TypeScript file next. By then its tests are already declared.
createRequire(import.meta.url).extensions[".ts"] = () => {};
await import(toCompiledUrl(test.meta.file));
