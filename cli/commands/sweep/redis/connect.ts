import type { Redis } from "ioredis";
import { UsageError } from "../../../usage-error.ts";
import { addressText, type RedisAddress } from "./address.ts";

/** ms: for the first answer, on a machine that may be busy, and between two attempts to come back. */
const patience = 15_000;
const pause = 250;

/**
 * A connection that comes back by itself when it was lost.
 *
 * @param whenAway what becomes of a command while there is no server: it fails at once, or waits
 * @throws UsageError when there is no redis server, or it lets nobody in
 */
export async function connectTo(address: RedisAddress, whenAway: "fail" | "wait"): Promise<Redis> {
  // Only here: it takes longer to load than most commands do.
  const { Redis } = await import("ioredis");
  const { isSecure, ...place } = address;
  let isKnown = false;
  let trouble: unknown;
  const client = new Redis({
    ...place,
    ...(isSecure ? { tls: {} } : {}),
    lazyConnect: true,
    connectTimeout: patience,
    maxRetriesPerRequest: whenAway === "fail" ? 0 : null,
    retryStrategy: () => (isKnown ? pause : null),
  });
  client.on("error", (error) => {
    trouble = error;
  });
  const silence = setTimeout(() => {
    trouble = new Error("it does not answer");
    client.disconnect();
  }, patience);
  try {
    await client.connect();
    await client.ping();
    // Such as a database that it does not have: it would go on with another.
    if (trouble !== undefined) throw trouble;
    isKnown = true;
    return client;
  } catch (error) {
    client.disconnect();
    throw new UsageError(`cannot use ${addressText(address)}: ${reasonOf(trouble ?? error)}`);
  } finally {
    clearTimeout(silence);
  }
}

/** In a few words: "nobody listens there". */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const code = "code" in error ? String(error.code) : error.name;
  // The server's own errors begin with a word in capitals.
  return reasons[code] ?? reasons[error.message.split(" ")[0]!] ?? error.message;
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "nobody listens there",
  ECONNRESET: "the connection was cut",
  EPIPE: "the connection was cut",
  MaxRetriesPerRequestError: "the connection was cut",
  ParserError: "what listens there is no redis server",
  ENOTFOUND: "there is no such host",
  EAI_AGAIN: "there is no such host",
  EHOSTUNREACH: "there is no way to that host",
  ENETUNREACH: "there is no way to that host",
  ETIMEDOUT: "it does not answer",
  NOAUTH: "it asks for a password",
  WRONGPASS: "it refuses this user and password",
};
