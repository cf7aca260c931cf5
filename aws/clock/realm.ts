/**
 * Tracks the global object of the code under test. Jest runs each test file in a `node:vm` context
 * with its own `Date`, `Math`, `Error` and `Object`, while Quorate runs outside that context.
 */

export type Realm = typeof globalThis;

let sandbox: Realm | undefined;

/** A Jest worker runs one test file at a time, so only the latest sandbox is kept. */
export function setTestRealm(realm: Realm): void {
  if (realm.Object !== Object) sandbox = realm;
}

export const getTestRealm = (): Realm => sandbox ?? globalThis;

export const listRealms = (): readonly Realm[] =>
  sandbox === undefined ? [globalThis] : [globalThis, sandbox];
