/** Computes the `payloadBytes` of messages. */

/** A missing item, or an action without an item, has no bytes. */
export const sumItemBytes = (items: readonly (object | undefined)[]): number =>
  items.reduce((sum, item) => sum + (item && "bytes" in item ? Number(item.bytes) : 0), 0);

/** Unlike a single write, a write transaction has no `bytes` of its own. */
export const sumTransactionBytes = (request: {
  readonly kind: string;
  readonly actions?: readonly object[];
}): number => (request.actions === undefined ? 0 : sumItemBytes(request.actions));
