/** IDs for DynamoDB's internal requests, in a range separate from client request IDs. */

import type { Address } from "../../kernel/role.ts";
import { keyHash } from "../../parts/items/key-hash.ts";
import type { RequestId } from "../../parts/requests/operation.ts";

/**
 * Greater than every client request ID, which is derived from the time in microseconds and the
 * client number.
 */
const internalIdBase = 0x10_0000_0000_0000;
/** The number of IDs per sender, after which they wrap around. */
const idsPerSender = 0x1_0000_0000;

/**
 * Returns a sender's `count`-th request ID. About one pair of senders in 65,536 shares an ID range.
 * If two such requests collide, one gets no response and is retried.
 */
export const createInternalRequestId = (sender: Address, count: number): RequestId =>
  (internalIdBase + getSenderNumber(sender) * idsPerSender + (count % idsPerSender)) as RequestId;

/**
 * A cache of sender numbers. Each depends only on the address, so the order of calls does not
 * matter.
 */
const senderNumbers = new Map<Address, number>();

/** Returns a 16-bit number from the hash of the sender's address. */
function getSenderNumber(sender: Address): number {
  const cached = senderNumbers.get(sender);
  if (cached !== undefined) return cached;
  const number = Number.parseInt(keyHash(sender).slice(0, 4), 16);
  senderNumbers.set(sender, number);
  return number;
}
