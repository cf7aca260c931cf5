import type { Step } from "../../../../sim/kernel/observer.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Version } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { StreamApplied } from "../../../../sim/systems/dynamodb/streams/facts.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { commitSteps, followCommitted } from "../recorders/committed-records.ts";
import { isLater } from "../rules/last-writer.ts";

/**
 * Whenever a replicator finishes a batch, checks that the destination Region has each write.
 * Convergence checks would miss a dropped write unless it was the last write of its item.
 */
export const replicatedWritesAreCommitted = defineInvariant({
  name: "replicated-writes-are-committed",
  label: "replication skips no write",
  aspect: "other",
  violation: "replication to another Region skipped a write",
  statement:
    "A replicator moves past a write only after the other Region has committed it or a newer one.",
  source: "developer guide, global tables (every write is replicated to all Regions)",
  watches: [replica, streamConsumer],
  subscriptions: [commitSteps, subscribe(streamConsumer, { effects: ["note"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    const versions: CommittedVersions = { byPosition: new Map(), latest: new Map() };
    return (step) => {
      const { table, records = [] } = readCommitted(step) ?? {};
      for (const { key, lsn, extras } of records) {
        if (extras?.global === undefined) continue;
        versions.byPosition.set(`${table} ${key} ${lsn}`, extras.global);
        versions.latest.set(`${table} ${key}`, extras.global);
      }
      return checkReplicator(step, versions, count);
    };
  },
});

interface CommittedVersions {
  readonly byPosition: Map<string, Version>;
  readonly latest: Map<string, Version>;
}

function checkReplicator(
  step: Step,
  { byPosition, latest }: CommittedVersions,
  count: () => void,
): string | undefined {
  const roleStep = step.by(streamConsumer);
  if (roleStep?.actor.state.setup.replication === undefined) return undefined;
  const { spec, replication } = roleStep.actor.state.setup;
  const batch = roleStep.effects.flatMap((effect) =>
    effect.kind === "note" && effect.fact.kind === "stream-applied"
      ? (effect.fact as StreamApplied).records
      : [],
  );
  // Only the last change of an item in a batch is sent, and only by the Region that made it.
  for (const [key, sequence] of new Map(batch.map((each) => [each.key, each.sequence]))) {
    const version = byPosition.get(`${spec.table} ${key} ${sequence}`);
    if (version?.region !== replication.from) continue;
    count();
    const remote = latest.get(`${replication.table} ${key}`);
    if (remote === undefined || isLater(version, remote))
      return `${step.actor.address} moved past change ${sequence} of ${JSON.stringify(key)} before ${replication.table} committed it`;
  }
  return undefined;
}
