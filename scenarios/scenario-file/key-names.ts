/** Converts a flag without its dashes to its key in a scenario file. */
const toKey = (flag: string) => flag.replaceAll(/-(\w)/g, (_, letter) => letter.toUpperCase());

/** Rewrites a message about flags so that it names the keys. `--parameter` has no key. */
export const withKeyNames = (message: string): string =>
  message
    .replace("(--index-coverage)", "(coverage)")
    .replaceAll(/(?<![\w-])--(?!parameter\b)([a-z][a-z-]*)/g, (_, flag) => toKey(flag));
