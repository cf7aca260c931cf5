import { minify } from "@swc/core";

/**
 * SWC's names compress better than esbuild's. It only renames, so the code does the same.
 *
 * @param {string} code
 */
export const shortenNames = async (code) =>
  (await minify(code, { compress: false, ecma: 2022, format: { comments: "some" } })).code;
