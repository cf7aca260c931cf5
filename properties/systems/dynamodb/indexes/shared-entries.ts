/** Lets the invariants and the metrics of a run read one `EntryTracker`. */

import type { World } from "../../../../sim/kernel/observer.ts";
import { type EntryTracker, type IndexStep, trackEntries } from "./entry-tracker.ts";

type OnLength = (queue: string, entries: number) => void;

/** What the tracker has found since a reader's last call. */
interface Unread {
  steps: IndexStep[];
  readonly lengths: Parameters<OnLength>[] | undefined;
}

const noSteps: readonly IndexStep[] = [];

const byWorld = new WeakMap<World, { tracker: EntryTracker; readers: Unread[] }>();

/**
 * Returns a reader that gets every entry once, whichever reader was first to see its step. Call it
 * before the first step of a replica is passed to any reader.
 */
export function shareEntries(world: World, onLength?: OnLength): EntryTracker {
  const shared = byWorld.get(world) ?? {
    readers: [],
    tracker: trackEntries((...change) => {
      for (const { lengths } of readers) lengths?.push(change);
    }),
  };
  byWorld.set(world, shared);
  const { tracker } = shared;
  const readers: Unread[] = shared.readers;
  const unread: Unread = { steps: [], lengths: onLength && [] };
  readers.push(unread);
  return {
    ...tracker,
    after(state, now) {
      const found = tracker.after(state, now);
      if (found.length > 0)
        for (const { steps } of readers) for (const step of found) steps.push(step);
      const { steps, lengths } = unread;
      if (lengths?.length) for (const change of lengths.splice(0)) onLength!(...change);
      if (steps.length === 0) return noSteps;
      unread.steps = [];
      return steps;
    },
  };
}
