/** The cache is cleared at this size, so that it stays small for any number of distinct inputs. */
const maxEntries = 50_000;

/** Caches a pure function that formats names, such as keys, that occur on many lines of a file. */
export function memoizeText(format: (text: string) => string): (text: string) => string {
  const cache = new Map<string, string>();
  return (text) => {
    let formatted = cache.get(text);
    if (formatted === undefined) {
      if (cache.size >= maxEntries) cache.clear();
      formatted = format(text);
      cache.set(text, formatted);
    }
    return formatted;
  };
}
