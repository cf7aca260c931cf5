/** Tracks the space that labels occupy, so that new labels do not overlap them. */

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface LabelSpace {
  /**
   * Reserves the first candidate that overlaps no reserved box and returns its index, or undefined
   * if none is free.
   */
  claim(candidates: readonly Box[]): number | undefined;
}

export function createLabelSpace(): LabelSpace {
  const taken: Box[] = [];
  const isFree = (box: Box): boolean =>
    taken.every(
      (other) =>
        box.left >= other.right ||
        box.right <= other.left ||
        box.top >= other.bottom ||
        box.bottom <= other.top,
    );
  return {
    claim(candidates) {
      const index = candidates.findIndex(isFree);
      const box = candidates[index];
      if (box === undefined) return undefined;
      taken.push(box);
      return index;
    },
  };
}
