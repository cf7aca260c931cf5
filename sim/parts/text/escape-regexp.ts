/** Like `RegExp.escape`, which needs Node.js 24. */
export const escapeRegExp = (text: string): string =>
  text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");
