/** Runs in every ava worker, and gives its tests declare-tests.js in place of "ava". */

import { registerHooks } from "node:module";
import "./declare-tests.js";
import "./seed-properties.js";

if (process.env.TEST_WATCHING) await (await import("./generate-sources.js")).generateSources();

const url = import.meta.resolve("./declare-tests.js");
registerHooks({
  resolve: (specifier, context, nextResolve) =>
    // The library finds the running test file with `require("ava")`.
    specifier === "ava" && context.conditions.includes("import")
      ? { url, shortCircuit: true }
      : nextResolve(specifier, context),
});
