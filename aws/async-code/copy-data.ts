/** Copies data between a node's realm and the simulator's, so that no object is shared. */

import { types } from "node:util";
import type { Realm } from "../clock/realm.ts";

/** Deeper data is almost certainly cyclic. */
const maxDepth = 500;

/**
 * Like `structuredClone`, but the copy belongs to `realm`, and a Buffer stays a Buffer.
 *
 * @throws TypeError for a function, a promise or a cycle
 */
export function copyData<Data>(data: Data, realm: Realm = globalThis): Data {
  return copy(data, realm, 0) as Data;
}

function copy(value: unknown, realm: Realm, depth: number): unknown {
  if (typeof value === "function") throw new TypeError("cannot send, store or copy a function");
  if (typeof value !== "object" || value === null) return value;
  if (depth > maxDepth) throw new TypeError("cannot send, store or copy data that has a cycle");
  if (Array.isArray(value)) {
    const array = new realm.Array<unknown>();
    for (const member of value) array.push(copy(member, realm, depth + 1));
    return array;
  }
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
  const builtIn = isPlain ? undefined : copyBuiltIn(value, realm, depth + 1);
  if (builtIn !== undefined) return builtIn;
  const object = new realm.Object() as Record<string, unknown>;
  for (const key of Object.keys(value))
    object[key] = copy((value as Record<string, unknown>)[key], realm, depth + 1);
  return object;
}

function copyBuiltIn(value: object, realm: Realm, depth: number): object | undefined {
  if (Buffer.isBuffer(value)) return Buffer.from(value);
  if (ArrayBuffer.isView(value) || types.isArrayBuffer(value)) return structuredClone(value);
  if (types.isMap(value)) return new realm.Map(copy([...value], realm, depth) as [0, 0][]);
  if (types.isSet(value)) return new realm.Set(copy([...value], realm, depth) as unknown[]);
  if (types.isDate(value)) return new realm.Date(value.getTime());
  if (types.isRegExp(value)) return new realm.RegExp(value);
  if (types.isPromise(value))
    throw new TypeError("cannot send, store or copy a promise: await it first");
  if (!types.isNativeError(value)) return undefined;
  const fields = copy({ ...value, name: value.name }, realm, depth);
  return Object.assign(new realm.Error(value.message), fields);
}
