/** @typedef {{ url: string, functions: { ranges: { count: number }[] }[] }} ScriptCoverage */

/**
 * Lists the modules in which a function was called. Importing a module is enough only if it
 * defines no function.
 *
 * @param {readonly ScriptCoverage[]} scripts V8's coverage of one thread
 * @returns {string[]} URLs
 */
export const listCoveredModules = (scripts) =>
  scripts
    .filter(({ functions }) => {
      const [topLevel, ...others] = functions.map(({ ranges }) => (ranges[0]?.count ?? 0) > 0);
      return others.length === 0 ? topLevel : others.includes(true);
    })
    .map(({ url }) => url);
