/** What must hold of DynamoDB, and the figures that only it has. */

import { entriesOf } from "../../sim/parts/ordered-map.ts";
import { replica } from "../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../sim/systems/dynamodb/replication-group/setup.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import type { World } from "../property.ts";
import type { Recorder, SystemChecks } from "../system-checks.ts";
import { meter } from "./billing/meter.ts";
import { readCommits } from "./commits.ts";
import { invariants } from "./every-invariant.ts";
import { groupEnvironment } from "./exploration/group-environment.ts";
import { replicationGroups } from "./groups/replication-groups.ts";
import { dynamodbGuarantees } from "./guarantees.ts";
import { headline } from "./headline.ts";
import { dynamodbMeasures } from "./measures.ts";
import { requestPath } from "./path-measures.ts";
import * as pictures from "./pictures.ts";
import { watchConsumers } from "./recorders/consumer-progress.ts";
import { recordGroupFigures } from "./recorders/group-figures.ts";
import { recordPath } from "./recorders/path-recorder.ts";
import { recordReplication } from "./recorders/replication-figures.ts";
import { recordStreams } from "./recorders/stream-figures.ts";
import { recordTableChanges } from "./recorders/table-changes.ts";
import { watchTokens } from "./recorders/token-levels.ts";
import { documentSize } from "./rules/document-size.ts";
import { servesUntil } from "./serves-until.ts";
import { dynamodbTiming } from "./timing.ts";

export const dynamodbChecks: SystemChecks = {
  invariants,
  guarantees: dynamodbGuarantees,
  timing: dynamodbTiming,
  readCommits,
  recorders: (loadEnds) => [
    { measures: dynamodbMeasures, isOfHistory: true },
    pathFigures(recordPath(loadEnds)),
    recordGroupFigures(),
    recordStreams(),
    recordReplication(loadEnds),
    recordTableChanges(),
  ],
  drawn: (loadEnds) => [watchTokens(loadEnds), watchConsumers()],
  meter,
  sizeOf: documentSize,
  copies: copiesOf,
  headline,
  ...pictures,
  servesUntil,
  member: {
    role: replica,
    group: (state) => (state as ReplicaState).setup.partition ?? "",
    status: (state) => (state as ReplicaState).role,
  },
  smallGroup: {
    // A replica with a machine to itself: no storage node renews its leases.
    hasMember: ({ role, setup }) => role === replica && (setup as ReplicaSetup).node === undefined,
    environment: groupEnvironment,
  },
};

const pathFigures = ({ observer, traffic }: ReturnType<typeof recordPath>): Recorder => ({
  observer,
  measures: ({ marks }) => requestPath(traffic(), marks),
});

/** By item: its value and the position of its write, as each replica that keeps items has them. */
export function copiesOf(world: World): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { partition, views, logMembers } of replicationGroups(world)) {
    const keepers = views.filter(({ address }) => !logMembers.includes(address));
    for (const [index, { state }] of keepers.entries()) {
      for (const [key, { value, lsn }] of entriesOf(state.items)) {
        const name = `${partition}/${key}`;
        const texts = copies.get(name) ?? keepers.map(() => "nothing");
        copies.set(name, texts);
        texts[index] = `${value} at ${lsn}`;
      }
    }
  }
  return copies;
}
