/**
 * The calls on one object, in order of invocation. Linearizability is local: a history is
 * linearizable if each of its parts is, so parts are checked separately (Herlihy and Wing 1990,
 * theorem 1; Horn and Kroening 2015 for its use in checkers).
 */
export interface Part<Call> {
  readonly name: string;
  readonly calls: readonly Call[];
  /** The invocation time of each call, in nondecreasing order. */
  readonly invoked: Float64Array;
  /**
   * The return time of each call. `Infinity` means that it may take effect at any later time, or
   * never.
   */
  readonly returned: Float64Array;
}

export interface TimedCall<Call> {
  readonly call: Call;
  readonly invoked: number;
  readonly returned: number;
}

/** Builds a part by stably sorting the calls by invocation time. */
export function createPart<Call>(name: string, timed: readonly TimedCall<Call>[]): Part<Call> {
  const sorted = isSorted(timed) ? timed : [...timed].sort((one, two) => one.invoked - two.invoked);
  return {
    name,
    calls: sorted.map(({ call }) => call),
    invoked: new Float64Array(sorted.map(({ invoked }) => invoked)),
    returned: new Float64Array(sorted.map(({ returned }) => returned)),
  };
}

function isSorted(timed: readonly TimedCall<unknown>[]): boolean {
  return timed.every(({ invoked }, index) => index === 0 || timed[index - 1]!.invoked <= invoked);
}
