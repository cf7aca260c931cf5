import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withStream } from "../groups/replica-filters.ts";
import { followCommitted, isItemRecord } from "../recorders/committed-records.ts";
import { readInitialItems } from "../recorders/initial-items.ts";

export const streamImagesMatch = defineInvariant({
  name: "stream-images-match",
  label: "stream images are correct",
  aspect: "consistency",
  violation: "wrong images in stream records",
  statement: "A stream record has the old and new images that the stream's view type specifies.",
  source: "developer guide, Streams (StreamViewType)",
  watches: [replica],
  subscriptions: [subscribe(replica, { sends: ["stream-append"], changes: ["committed"] })],
  appliesTo: withStream,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    // `values` holds each item's last committed value. `images` holds the expected images for each
    // log position.
    const values = new Map<string, Value | undefined>();
    const images = new Map<string, string>();
    const initialized = new Set<string>();
    return (step) => {
      const { actor, effects } = step;
      const { table, partition, derived: derivedData } = actor.state.setup;
      const view = derivedData?.table.stream?.view ?? "keys-only";
      for (const [name, { value }] of readInitialItems(initialized, actor.state))
        values.set(name, value);
      for (const { key, lsn, value } of readCommitted(step)?.records.filter(isItemRecord) ?? []) {
        const before = view.includes("old") ? values.get(`${table} ${key}`) : undefined;
        images.set(
          `${partition} ${lsn}`,
          describeImages(before, view.includes("new") ? value : undefined),
        );
        values.set(`${table} ${key}`, value);
      }
      for (const effect of effects) {
        if (effect.kind !== "send" || effect.message.kind !== "stream-append") continue;
        for (const { sequence, before, after } of effect.message.records) {
          count();
          const published = describeImages(before?.value, after?.value);
          const expected =
            images.get(`${partition} ${sequence}`) ?? "no record, because none is committed there";
          if (published !== expected)
            return `${actor.address} published ${published} at position ${sequence}, expected ${expected}`;
        }
      }
      return undefined;
    };
  },
});

const describeImages = (before: Value | undefined, after: Value | undefined): string =>
  `old image ${before ?? "none"} and new image ${after ?? "none"}`;
