/** Faults that are aimed at one API call of a program instead of at a point in time. */

export interface CallTarget {
  /** The process that makes the call. */
  readonly process: string;
  /** The position of the attempt among all attempts of that process, starting at 1. */
  readonly call: number;
}

export type CallFaultEffect =
  /** The request is lost before it takes effect. */
  | { readonly kind: "lose-request" }
  /** The request takes effect, but its response is lost. */
  | { readonly kind: "lose-response" };

export type CallFault = CallTarget & CallFaultEffect;
