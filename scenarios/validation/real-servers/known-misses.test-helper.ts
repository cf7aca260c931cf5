/**
 * The recorded cases that are outside the tolerance, as "file: case", with the reason for the manual.
 * The test also fails if a listed case agrees.
 */
export const knownMisses: Readonly<Record<string, string>> = {};
