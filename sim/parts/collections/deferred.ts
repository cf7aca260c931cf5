/** Values that are computed when they are first read. */

export function once<Value>(compute: () => Value): () => Value {
  let result: { readonly value: Value } | undefined;
  return () => (result ??= { value: compute() }).value;
}

/**
 * Assigns the result of `compute` to `target` when one of `keys` is first read or written. The
 * target stays a plain object, so JSON and `structuredClone` have all of its fields.
 */
export function deferFields<Target extends object>(
  target: Target,
  keys: readonly (keyof Target)[],
  compute: () => Partial<Target>,
): Target {
  const originals = keys.map((key) => [key, Object.getOwnPropertyDescriptor(target, key)] as const);
  function resolve(): Target {
    for (const [key, original] of originals) {
      if (original) Object.defineProperty(target, key, original);
      else delete target[key];
    }
    return Object.assign(target, compute());
  }
  for (const [key, original] of originals)
    Object.defineProperty(target, key, {
      configurable: true,
      enumerable: original?.enumerable ?? true,
      get: () => resolve()[key],
      set: (value) => Object.assign(resolve(), { [key]: value }),
    });
  return target;
}

/**
 * Returns a read-only view of a record whose keys are not known in advance. It calls `getAll` only
 * to list the keys, or for a key that `known` lacks. The two must agree on the keys of `known`.
 */
export function deferRecord<Fields extends object>(
  known: Partial<Fields>,
  getAll: () => Fields,
): Fields {
  const select = (key: PropertyKey): object => (Object.hasOwn(known, key) ? known : getAll());
  return new Proxy({} as Fields, {
    get: (_, key) => Reflect.get(select(key), key),
    has: (_, key) => key in select(key),
    getOwnPropertyDescriptor: (_, key) => Object.getOwnPropertyDescriptor(select(key), key),
    ownKeys: () => Reflect.ownKeys(getAll()),
  });
}
