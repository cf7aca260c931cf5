/** Reads the tags in a test title. */

/** @param {string} title */
export const listRequirements = (title) =>
  [...title.matchAll(/\[needs ([^\]]+)\]/g)].map(([, name = ""]) => name);

/**
 * @param {string} title
 * @returns {"quick" | "long"}
 */
export const selectTier = (title) =>
  title.includes("[long]") || listRequirements(title).length > 0 ? "long" : "quick";
