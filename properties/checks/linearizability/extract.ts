import type { Part } from "./part.ts";

/** A subset of the calls in a `Part`, which is the history of one object. */
export interface Subhistory<Call> {
  readonly part: Part<Call>;
  /** Maps each index in this part to its index in the original part. */
  readonly indices: readonly number[];
}

/**
 * Extracts the calls at these indexes, in order of invocation. A call stays finished only if
 * `isRequired` returns true.
 */
export function extract<Call>(
  { name, calls, invoked, returned }: Part<Call>,
  indices: readonly number[],
  isRequired: (index: number) => boolean,
): Subhistory<Call> {
  const part = {
    name,
    calls: indices.map((index) => calls[index]!),
    invoked: new Float64Array(indices.map((index) => invoked[index]!)),
    returned: new Float64Array(
      indices.map((index) => (isRequired(index) ? returned[index]! : Infinity)),
    ),
  };
  return { part, indices };
}

/**
 * Extracts the prefix that ends when the last `required` call returns, with only those calls
 * finished. Any other call may take effect with its recorded result at any later time, or never. If
 * this prefix has no legal order, neither does `part`.
 */
export function extractPrefix<Call>(
  part: Part<Call>,
  required: readonly number[],
): Subhistory<Call> {
  const { invoked, returned } = part;
  const end = required.reduce((latest, index) => Math.max(latest, returned[index]!), -Infinity);
  const requiredIndices = new Set(required);
  const indices = [...invoked.keys()].filter((index) => invoked[index]! <= end);
  return extract(part, indices, (index) => requiredIndices.has(index));
}

/** Lists the indexes of the finished calls, in order of return. */
export function listFinishedCalls({ returned }: Pick<Part<unknown>, "returned">): number[] {
  const finished = [...returned.keys()].filter((index) => returned[index] !== Infinity);
  return finished.sort((one, two) => returned[one]! - returned[two]! || one - two);
}
