/**
 * Reads the committed writes and their log positions from the responses that the store sends after
 * a disk write, and from its disk after a restart.
 */

import type { Value } from "../../../sim/parts/requests/condition.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Write } from "../../../sim/parts/requests/operation.ts";
import { store } from "../../../sim/systems/single-copy/system.ts";
import { clientEnvironment } from "../../checks/model-checker/client-environment.ts";
import type { CommitReader, CommittedWrite, SystemChecks } from "../../contracts/system-checks.ts";
import { isConditionMet } from "../../history-analysis/rules/condition.ts";

const readCommits = (): CommitReader => {
  const reported = new Set<number>();
  return (step) => {
    const roleStep = step.by(store);
    if (roleStep === undefined) return noCommits;
    if (roleStep.event === undefined) {
      // A write can survive a crash although its flush was never reported.
      const survivors = listLoggedWrites(roleStep.actor.disk.map(({ write }) => write));
      const unreported = survivors.filter(({ request }) => !reported.has(request));
      for (const { request } of unreported) reported.add(request);
      return unreported;
    }
    if (roleStep.event.kind !== "persisted") return noCommits;
    const { request } = roleStep.event.record.write;
    reported.add(request);
    return roleStep.effects.flatMap((effect) => {
      if (effect.kind !== "send" || effect.message.kind !== "done") return [];
      const { version: position } = effect.message;
      return position === undefined ? [] : [{ request, position }];
    });
  };
};

/** Numbers the writes on the disk that take effect. */
function listLoggedWrites(writes: readonly Write[]): readonly CommittedWrite[] {
  const values = new Map<string, Value | undefined>();
  const logged: CommittedWrite[] = [];
  for (const write of writes) {
    const name = itemName(write);
    const value = values.get(name);
    if (!isConditionMet(write.condition, value)) continue;
    if (write.kind === "update") {
      if (typeof value === "string") continue;
      values.set(name, Number(value ?? 0) + write.add);
    } else values.set(name, write.kind === "put" ? write.value : undefined);
    logged.push({ request: write.request, position: logged.length + 1 });
  }
  return logged;
}

const noCommits: readonly CommittedWrite[] = [];

/**
 * The checks for a store with one copy of the data. It needs no invariants of its own, because its
 * log defines the order of its writes.
 */
export const singleCopyChecks: SystemChecks = {
  invariants: [],
  readCommits,
  readFinalState({ world }) {
    const stores = world.instancesOf(store).map(({ state }) => state.items);
    return { read: (item) => stores.map((items) => items.get(itemName(item))?.value) };
  },
  copyAt: (world, at, item) => {
    const items = world.at(at, store)?.state.items;
    return items && String(items.get(itemName(item))?.value ?? "nothing");
  },
  status: (role) => (role === store ? { text: "serving", state: "serving" } : undefined),
  smallGroup: { hasMember: ({ role }) => role === store, size: 1, environment: clientEnvironment },
};
