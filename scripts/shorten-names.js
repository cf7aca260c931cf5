import { minify } from "@swc/core";

/**
 * SWC's names compress better than esbuild's. By default, it only renames.
 *
 * @param {string} code
 * @param {false | import("@swc/core").TerserCompressOptions} compress
 */
export const shortenNames = async (code, compress = false) =>
  (await minify(code, { compress, ecma: 2022, format: { comments: "some" } })).code;
