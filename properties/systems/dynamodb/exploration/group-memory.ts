/**
 * The facts about a replication group's past that the model checker needs to check the next step.
 */

import { type Call, createCalls } from "../../../checks/model-checker/calls.ts";

export interface GroupMemory {
  readonly calls: readonly Call[];
  /** A description of the record committed at each position, starting at position 1. */
  readonly committed: readonly string[];
  /** For each replica, the highest ballot that it has promised to other replicas. */
  readonly promises: readonly number[];
  /** The highest position that any leader committed while serving. */
  readonly served: number;
}

/**
 * Creates the initial memory, with `operations` alternating puts and gets that have not started.
 */
export const createGroupMemory = (operations: number, replicaCount: number): GroupMemory => ({
  calls: createCalls(operations),
  committed: [],
  promises: Array.from({ length: replicaCount }, () => 0),
  served: 0,
});
