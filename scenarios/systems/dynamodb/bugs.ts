/** DynamoDB's bugs: those of one replication group first, then those that take a fleet to show. */

import type { BugCatalogue } from "../../engine/bug-search/injected-bug.ts";
import { bugsOfAFleet } from "./bugs/fleet.ts";
import { bugsOfAGroup } from "./bugs/group.ts";

const [canary, ...others] = [...bugsOfAGroup, ...bugsOfAFleet];

export default [canary!, ...others] satisfies BugCatalogue;
