/**
 * Returns the URL from which a worker thread loads its entry point. The build replaces this file
 * (scripts/write-bundles.js), so that the thread loads the bundle.
 */
export const toLoadableUrl = (url: URL): string => url.href;
