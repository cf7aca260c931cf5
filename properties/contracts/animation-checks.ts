import type { RoleView } from "../../sim/kernel/observer.ts";
import type { AnyMessage, AnyRole } from "../../sim/kernel/role.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { LogPositions } from "../results/animation.ts";

/** The members of `SystemChecks` with which an animation shows the protocol. */
export interface AnimationChecks {
  /** Returns undefined if the role has no replicated log. */
  readLog?(role: AnyRole, state: unknown): LogView | undefined;
  /** A position that changes whenever a result of `copyAt` does. It speeds up recording. */
  appliedPosition?(replica: RoleView<unknown, unknown>): number | undefined;
  /** Completes a sentence that starts with the sender's name, such as "votes for storage-b". */
  explainMessage?(message: AnyMessage, receiver: string): string | undefined;
  /** Reads a message for which `carriedBy` returns a request. */
  readUpdate?(message: AnyMessage): PropagatedUpdate;
}

export interface LogView extends LogPositions {
  /** The ballot, term or timeline of an entry, or undefined if the log no longer has it. */
  getEpoch(position: number): number | undefined;
}

/** A change that is on its way to an index or another Region. */
export interface PropagatedUpdate {
  /** The same for all attempts to deliver the change. */
  readonly id: string;
  /** The destination. */
  readonly table?: string | undefined;
  readonly value?: Value | undefined;
  /** The version in the response to the original write, if the message has it. */
  readonly version?: number;
}
