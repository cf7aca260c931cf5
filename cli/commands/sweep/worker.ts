/** The entry point of a sweep's worker threads. */

import { runUnit } from "./run-unit.ts";

export default runUnit;
