/**
 * Returns the URL to import for a module that is found at run time, such as a scenario of the
 * catalog. The build replaces this file (scripts/write-bundles.js), so that a bundle loads its own
 * copy of the module.
 */
export const toLoadableUrl = (url: URL): string => url.href;
