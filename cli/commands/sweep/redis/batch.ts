/** What goes to workers through a queue: runs, so many together that a job is worth its handling. */

import type { Order } from "../judge-unit.ts";
import type { SharedOptions } from "../plan.ts";
import type { SeedLine } from "../seed-line.ts";

export interface Batch {
  /** Of the sweep that it is a part of. */
  readonly session: string;
  readonly manner: SharedOptions;
  readonly units: readonly Order[];
}

/** What a worker brings of it; units that it has not begun are missing. */
export type Judged = readonly SeedLine[];

/** All keys that we leave in a server begin so. */
export const prefix = "quorate";

/** ms that a batch is to take. Handling it costs less than one, and a worker ends in its middle. */
const wantedLength = 250;

const mostUnits = 500;

export interface Pace {
  /** How many units the next batch should have. */
  size(): number;
  /** @param milliseconds that so many units took */
  learn(units: number, milliseconds: number): void;
}

/** Begins with single units, and then goes by how long the last ones took. */
export function newPace(): Pace {
  let perUnit = wantedLength;
  return {
    size: () => Math.min(mostUnits, Math.max(1, Math.ceil(wantedLength / perUnit))),
    learn(units, milliseconds) {
      if (units > 0) perUnit = (perUnit + Math.max(milliseconds, 1) / units) / 2;
    },
  };
}
