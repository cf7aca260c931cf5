/**
 * The catalog of injectable DynamoDB bugs: first those of one replication group, then those that
 * need a storage fleet. The first entry is the canary, a bug that must be caught on the first seed.
 */

import type { BugCatalog } from "../../engine/bug-search/injected-bug.ts";
import { fleetBugCatalog } from "./fleet.ts";
import { groupBugCatalog } from "./group.ts";

const [canary, ...others] = [...groupBugCatalog, ...fleetBugCatalog];

export default [canary!, ...others] satisfies BugCatalog;
