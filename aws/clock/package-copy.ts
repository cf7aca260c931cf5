/** Detects that the setup line and the test loaded different installations of the package. */

const key = Symbol.for("quorate.registeredFrom");
const registry = globalThis as { [key]?: string };
const packageUrl = new URL("../../", import.meta.url).href;

export function markRegistered(): void {
  registry[key] = packageUrl;
}

/** Clients that another copy captured would not notice this copy's runs. */
export function requireSameCopy(registeredFrom = registry[key]): void {
  if (registeredFrom === undefined || registeredFrom === packageUrl) return;
  throw new Error(
    `quorate/aws/register was loaded from ${registeredFrom}, but quorate/aws from ${packageUrl}: ` +
      "expected one copy of the package. Remove one, or import quorate/aws/register in a setup file of your own.",
  );
}
