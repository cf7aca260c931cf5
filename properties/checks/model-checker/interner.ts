/**
 * Returns a function that maps all memories with the same serialization to one object, so that the
 * search can recognize them by identity. A memory is the state that the model checker's environment
 * keeps between steps.
 */
export function createInterner<Memory>(
  serialize: (memory: Memory) => string,
): (memory: Memory) => Memory {
  const known = new Map<string, Memory>();
  return (memory) => {
    const text = serialize(memory);
    const same = known.get(text);
    if (same === undefined) known.set(text, memory);
    return same ?? memory;
  };
}
