/** Keeps Node and test runners from printing these fields of an error. They stay readable. */
export function hideFields<Target extends Error>(
  error: Target,
  ...names: readonly (keyof Target)[]
): void {
  for (const name of names) Object.defineProperty(error, name, { enumerable: false });
}
