import type { Address } from "../../../kernel/role.ts";
import type { Move } from "./balancing.ts";

/** A replica move that is in progress. */
export interface PendingMove extends Move {
  /** The nodes of the group's members when the move was decided. One of them is the leader. */
  readonly nodes: readonly Address[];
}
