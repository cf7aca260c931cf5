import { UsageError } from "../../../process/usage-error.ts";
import type { Io } from "../../../terminal/io.ts";

export interface RedisAddress {
  readonly host: string;
  readonly port: number;
  readonly db: number;
  readonly username?: string;
  readonly password?: string;
  /** True for `rediss` URLs, which use TLS. */
  readonly isSecure: boolean;
}

/**
 * This environment variable keeps the password out of command lines, which every user of a machine
 * can read.
 */
const passwordVariable = "QUORATE_REDIS_PASSWORD";

/**
 * Parses "redis://[user[:password]@]host[:port][/database]", or `rediss` for TLS.
 *
 * @throws UsageError for any other text; the message omits anything that may be a password
 */
export function parseRedisUrl(
  text: string,
  { environment }: Pick<Io, "environment">,
): RedisAddress {
  const parts = URL.canParse(text) ? new URL(text) : undefined;
  // Check the raw text as well. Otherwise, a password with an unescaped "/" or "?" would be parsed
  // as a host, port and path.
  const isWellFormed = /^rediss?:\/\/[^/?#]+(\/\d{0,5})?$/.test(text);
  if (parts === undefined || !isWellFormed || parts.hostname === "") {
    const withoutCredentials = text.slice(text.lastIndexOf("@") + 1);
    throw new UsageError(
      `invalid --redis "${withoutCredentials}": expected the URL of a Redis server, such as redis://localhost:6379`,
    );
  }
  const { hostname, port, pathname, protocol } = parts;
  const username = decodeComponent(parts.username);
  const password = decodeComponent(parts.password) || (environment[passwordVariable] ?? "");
  return {
    host: hostname.replaceAll(/^\[|\]$/g, ""),
    port: port === "" ? 6379 : Number(port),
    db: Number(pathname.slice(1)),
    ...(username === "" ? {} : { username }),
    ...(password === "" ? {} : { password }),
    isSecure: protocol === "rediss:",
  };
}

/** Decodes percent-encoding. Text that is not validly encoded is returned unchanged. */
function decodeComponent(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Formats the address for messages, without credentials. */
export const formatRedisAddress = ({ host, port, db, isSecure }: RedisAddress): string =>
  `${isSecure ? "rediss" : "redis"}://${host.includes(":") ? `[${host}]` : host}:${port}${db === 0 ? "" : `/${db}`}`;
