/**
 * A pool that gives each in-progress item a slot number and reuses freed numbers. Slot numbers stay
 * below the peak number of concurrent items, so names derived from them, such as timer names, stay
 * few.
 */

export interface SlotPool<Thing> {
  readonly taken: Map<number, Thing>;
  readonly free: number[];
}

export const createSlotPool = <Thing>(): SlotPool<Thing> => ({ taken: new Map(), free: [] });

export function acquireSlot<Thing>({ taken, free }: SlotPool<Thing>, item: Thing): number {
  const slot = free.pop() ?? taken.size;
  taken.set(slot, item);
  return slot;
}

export function releaseSlot<Thing>({ taken, free }: SlotPool<Thing>, slot: number): void {
  if (taken.delete(slot)) free.push(slot);
}
