import type { Io } from "../../../io.ts";
import { UsageError } from "../../../usage-error.ts";

/** Where a redis server is, and how to be let in. */
export interface RedisAddress {
  readonly host: string;
  readonly port: number;
  readonly db: number;
  readonly username?: string;
  readonly password?: string;
  /** `rediss`: over TLS. */
  readonly isSecure: boolean;
}

/** Keeps a password out of command lines, which every user of a machine can read. */
const passwordName = "QUORATE_REDIS_PASSWORD";

/**
 * "redis://[user[:password]@]host[:port][/database]", or `rediss` for TLS.
 *
 * @throws UsageError for anything else, without what may be a password
 */
export function parseRedisUrl(
  text: string,
  { environment }: Pick<Io, "environment">,
): RedisAddress {
  const parts = URL.canParse(text) ? new URL(text) : undefined;
  // A password with a raw "/" or "?" in it would otherwise pass for a host, a port and a path.
  const isWhole = /^rediss?:\/\/[^/?#]+(\/\d{0,5})?$/.test(text);
  if (parts === undefined || !isWhole || parts.hostname === "") {
    const shown = text.slice(text.lastIndexOf("@") + 1);
    throw new UsageError(
      `--redis is "${shown}": expected the URL of a redis server such as redis://localhost:6379`,
    );
  }
  const { hostname, port, pathname, protocol } = parts;
  const username = decoded(parts.username);
  const password = decoded(parts.password) || (environment[passwordName] ?? "");
  return {
    host: hostname.replaceAll(/^\[|\]$/g, ""),
    port: port === "" ? 6379 : Number(port),
    db: Number(pathname.slice(1)),
    ...(username === "" ? {} : { username }),
    ...(password === "" ? {} : { password }),
    isSecure: protocol === "rediss:",
  };
}

/** A text that is no proper encoding stands for itself. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** For people: what it takes to know which one is meant, and no password. */
export const addressText = ({ host, port, db, isSecure }: RedisAddress): string =>
  `${isSecure ? "rediss" : "redis"}://${host.includes(":") ? `[${host}]` : host}:${port}${db === 0 ? "" : `/${db}`}`;
