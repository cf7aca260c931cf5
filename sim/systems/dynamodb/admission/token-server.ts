/**
 * Assigns each table to a global admission control server (ATC '22, §4.2: the servers form an
 * independent hash ring). It uses rendezvous hashing, so adding or removing a server moves only
 * that server's tables (Thaler and Ravishankar 1998).
 */

import type { Address } from "../../../kernel/role.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";

/** Returns undefined if there are no servers. */
export function findTokenServer(table: string, servers: readonly Address[]): Address | undefined {
  let best: { server: Address; hash: string } | undefined;
  for (const server of servers) {
    const hash = keyHash(`${table}\n${server}`);
    if (best === undefined || hash > best.hash) best = { server, hash };
  }
  return best?.server;
}
