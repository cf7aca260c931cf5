/** Fails unless the given programs (by default, all that any test needs) are installed. */

import { isAvailable, programNames } from "./requirements.js";

const names = process.argv.length > 2 ? process.argv.slice(2) : programNames;
const missing = names.filter((name) => !isAvailable(name));
if (missing.length > 0) {
  console.error(`The tests need programs that are not installed: ${missing.join(", ")}`);
  process.exitCode = 1;
}
