import { anyFootprint, illegal, type Model } from "../model.ts";

/** Elements are numbered. A read returns the whole set. */
export type SetCall =
  | { readonly kind: "add"; readonly element: number }
  | { readonly kind: "read"; readonly members: Members };

/**
 * A bit set encoded as a string with 16 elements per character, so that it is compact and
 * comparable with `===`.
 */
export type Members = string;

const bitsPerCharacter = 16;

export const encodeMembers = (elements: readonly number[], count: number): Members =>
  elements.reduce(withElement, "\0".repeat(Math.ceil(count / bitsPerCharacter)));

function withElement(members: Members, element: number): Members {
  const at = Math.floor(element / bitsPerCharacter);
  const word = members.charCodeAt(at) | (1 << (element % bitsPerCharacter));
  return members.slice(0, at) + String.fromCharCode(word) + members.slice(at + 1);
}

/** A grow-only set of at most `count` elements. It starts empty and is read as a whole. */
export const growSet = (count: number): Model<Members, SetCall> => ({
  name: "set",
  initial: encodeMembers([], count),
  step(members, call) {
    if (call.kind === "add") return withElement(members, call.element);
    return call.members === members ? members : illegal;
  },
  keyOf: (members) => members,
  rank: countMembers,
  footprint(call) {
    if (call.kind === "add") return { ...anyFootprint, lowers: false };
    const watches = [call.members];
    return { isReadOnly: true, watches, needs: true, leaves: watches, lowers: false };
  },
  signature: (call) => JSON.stringify(call),
});

function countMembers(members: Members): number {
  let size = 0;
  for (let at = 0; at < members.length; at += 1) {
    for (let word = members.charCodeAt(at); word !== 0; word &= word - 1) size += 1;
  }
  return size;
}
