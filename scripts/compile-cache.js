/**
 * Keeps the stripped and compiled sources between test runs. Processes preload this file instead of
 * inheriting NODE_COMPILE_CACHE, so that the tests of the package run as it does for users.
 */

import { enableCompileCache } from "node:module";
import { fileURLToPath } from "node:url";
import { output } from "./paths.js";

enableCompileCache(fileURLToPath(new URL("compile-cache", output)));
