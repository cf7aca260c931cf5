import type { Redis } from "ioredis";
import { UsageError } from "../../../process/usage-error.ts";
import { formatRedisAddress, type RedisAddress } from "./address.ts";

/** The timeout for the first response in ms, which allows for a busy machine. */
const connectTimeoutMs = 15_000;
/** The delay between reconnection attempts, in ms. */
const reconnectDelay = 250;

/**
 * Opens a connection that reconnects automatically.
 *
 * @param whenDisconnected whether a command fails immediately or waits while the server is
 * unreachable
 * @throws UsageError if the server is unreachable, is not Redis, or rejects the credentials
 */
export async function connectToRedis(
  address: RedisAddress,
  whenDisconnected: "fail" | "wait",
): Promise<Redis> {
  // Imported lazily, because loading it takes longer than most commands run.
  const { Redis } = await import("ioredis");
  const { isSecure, ...connectionOptions } = address;
  let hasConnected = false;
  let lastError: unknown;
  const client = new Redis({
    ...connectionOptions,
    ...(isSecure ? { tls: {} } : {}),
    lazyConnect: true,
    connectTimeout: connectTimeoutMs,
    maxRetriesPerRequest: whenDisconnected === "fail" ? 0 : null,
    retryStrategy: () => (hasConnected ? reconnectDelay : null),
  });
  client.on("error", (error) => {
    lastError = error;
  });
  const timeout = setTimeout(() => {
    lastError = new Error("connection timed out");
    client.disconnect();
  }, connectTimeoutMs);
  try {
    await client.connect();
    await client.ping();
    // Fail on any error reported while connecting, even if the ping succeeded. For example, if the
    // database does not exist, the client would silently use another one.
    if (lastError !== undefined) throw lastError;
    hasConnected = true;
    return client;
  } catch (error) {
    client.disconnect();
    throw new UsageError(
      `cannot connect to ${formatRedisAddress(address)}: ${describeRedisError(lastError ?? error)}`,
    );
  } finally {
    clearTimeout(timeout);
  }
}

/** Describes a connection error in a few words, such as "connection refused". */
export function describeRedisError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const code = "code" in error ? String(error.code) : error.name;
  // Redis errors begin with an uppercase error code.
  return reasons[code] ?? reasons[error.message.split(" ")[0]!] ?? error.message;
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  ECONNRESET: "connection lost",
  EPIPE: "connection lost",
  MaxRetriesPerRequestError: "connection lost",
  ParserError: "the server is not a Redis server",
  ENOTFOUND: "host not found",
  EAI_AGAIN: "host not found",
  EHOSTUNREACH: "host unreachable",
  ENETUNREACH: "network unreachable",
  ETIMEDOUT: "connection timed out",
  NOAUTH: "the server requires a password",
  WRONGPASS: "invalid username or password",
};
