/**
 * Reads the committed writes and their log positions from the responses that the store sends after
 * a disk write.
 */

import { itemName } from "../../sim/client/item-key.ts";
import { store } from "../../sim/systems/single-copy/system.ts";
import { clientEnvironment } from "../model-checker/client-environment.ts";
import type { CommitReader, CommittedWrite, SystemChecks } from "../system-checks.ts";

const readCommits = (): CommitReader => (step) => {
  const move = step.by(store);
  if (move?.event?.kind !== "persisted") return noCommits;
  const { request } = move.event.record.write;
  return move.effects.flatMap((effect) => {
    if (effect.kind !== "send" || effect.message.kind !== "done") return [];
    const { version: position } = effect.message;
    return position === undefined ? [] : [{ request, position }];
  });
};

const noCommits: readonly CommittedWrite[] = [];

/**
 * The checks for a store with one copy of the data. It needs no invariants of its own, because its
 * log defines the order of its writes.
 */
export const singleCopyChecks: SystemChecks = {
  invariants: [],
  readCommits,
  readFinalState({ world }) {
    const stores = world.playing(store).map(({ state }) => state.items);
    return { read: (item) => stores.map((items) => items.get(itemName(item))?.value) };
  },
  copyAt: (world, at, item) => {
    const items = world.at(at, store)?.state.items;
    return items && String(items.get(itemName(item))?.value ?? "nothing");
  },
  status: (role) => (role === store ? { text: "serving", state: "serving" } : undefined),
  smallGroup: { hasMember: ({ role }) => role === store, size: 1, environment: clientEnvironment },
};
