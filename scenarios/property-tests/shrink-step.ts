/** Compares a candidate from fast-check's shrinker with the smallest failing value so far. */

export interface ShrinkStep {
  /** A "small" step only changes numbers, each by less than a tenth. */
  readonly kind: "same" | "fewer-items" | "small" | "other";
  /** Equal for steps that make the same changes. */
  readonly id: string;
}

export interface FlatValue {
  /** By path. */
  readonly leaves: ReadonlyMap<string, unknown>;
  /** The total length of its lists, such as the faults. */
  readonly items: number;
}

export function flatten(value: unknown): FlatValue {
  const leaves = new Map<string, unknown>();
  const ancestors = new Set<unknown>();
  let items = 0;
  const visit = (node: unknown, path: string): void => {
    const isData = Array.isArray(node) || isPlainObject(node);
    if (!isData || ancestors.has(node)) return void leaves.set(path, node);
    if (Array.isArray(node)) items += node.length;
    // An empty list differs from an absent one.
    leaves.set(path, Array.isArray(node) ? Array : Object);
    ancestors.add(node);
    for (const [key, child] of Object.entries(node as object)) visit(child, `${path}/${key}`);
    ancestors.delete(node);
  };
  visit(value, "");
  return { leaves, items };
}

/** A test runner may create the caller's objects in another realm. */
const isPlainObject = (value: unknown): boolean =>
  typeof value === "object" &&
  value !== null &&
  Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null;

export function compareValues(current: FlatValue, candidate: FlatValue): ShrinkStep {
  const changes = [...new Set([...current.leaves.keys(), ...candidate.leaves.keys()])]
    .map((path) => ({ path, from: current.leaves.get(path), to: candidate.leaves.get(path) }))
    .filter(({ from, to }) => !Object.is(from, to));
  const id = changes.map(({ path, to }) => `${path}=${Object(to) === to || String(to)}`).join("\n");
  if (changes.length === 0) return { kind: "same", id };
  if (candidate.items < current.items) return { kind: "fewer-items", id };
  return { kind: changes.every(({ from, to }) => isClose(from, to)) ? "small" : "other", id };
}

const numberPattern = /(\d+(?:\.\d+)?(?:e[+-]?\d+)?)/;

/** Also compares the numbers in text, such as "1801ms". */
function isClose(one: unknown, other: unknown): boolean {
  if (![one, other].every((each) => ["number", "string"].includes(typeof each))) return false;
  const [from, to] = [String(one).split(numberPattern), String(other).split(numberPattern)];
  return (
    from.length === to.length &&
    from.every(
      (part, index) =>
        part === to[index] ||
        (index % 2 === 1 && Math.abs(Number(part) - Number(to[index])) < Number(part) / 10),
    )
  );
}
