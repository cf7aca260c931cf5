import { node } from "../../sim/systems/dynamo/node.ts";
import { recordDiskBacklog } from "../disk-backlog.ts";
import type { SystemChecks } from "../system-checks.ts";
import { copiesOf } from "./copies.ts";
import { recordDynamo } from "./figures.ts";
import { dynamoGuarantees } from "./guarantees.ts";
import { dynamoDropsOnlyReplacedVersions } from "./invariants/dynamo-drops-only-replaced-versions.ts";
import { dynamoKeepsAcknowledged } from "./invariants/dynamo-keeps-acknowledged.ts";
import { dynamoNamesVersionsOnce } from "./invariants/dynamo-names-versions-once.ts";
import { dynamoReadsMergeRReplicas } from "./invariants/dynamo-reads-merge-r-replicas.ts";
import { dynamoRejectionsAreJustified } from "./invariants/dynamo-rejections-are-justified.ts";
import { dynamoSiblingsAreConcurrent } from "./invariants/dynamo-siblings-are-concurrent.ts";
import { dynamoWritesDescendFromWhatWasRead } from "./invariants/dynamo-writes-descend-from-what-was-read.ts";
import { dynamoWritesReachWDisks } from "./invariants/dynamo-writes-reach-w-disks.ts";
import * as pictures from "./pictures.ts";
import { dynamoTiming } from "./timing.ts";

/** What must hold of Dynamo, whose reads and writes need be in no one order. */
export const dynamoChecks: SystemChecks = {
  invariants: [
    dynamoWritesReachWDisks,
    dynamoKeepsAcknowledged,
    dynamoSiblingsAreConcurrent,
    dynamoNamesVersionsOnce,
    dynamoWritesDescendFromWhatWasRead,
    dynamoDropsOnlyReplacedVersions,
    dynamoReadsMergeRReplicas,
    dynamoRejectionsAreJustified,
  ],
  guarantees: dynamoGuarantees,
  timing: dynamoTiming,
  recorders: () => [recordDynamo(), recordDiskBacklog(node)],
  copies: (world) => copiesOf(world.playing(node)),
  ...pictures,
};
