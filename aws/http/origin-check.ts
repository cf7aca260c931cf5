/**
 * The request headers that determine whether a request is allowed. A web page in the user's browser
 * can also reach a local server, but its requests carry the page's origin or a host name that is
 * not this machine.
 */

export interface OriginHeaders {
  readonly host?: string | undefined;
  readonly origin?: string | undefined;
}

/**
 * Whether the server may handle a request with these headers.
 *
 * @param address the address that the server listens on, which is a loopback address by default
 */
export function isAllowed({ host, origin }: OriginHeaders, address: string): boolean {
  if (origin !== undefined && !isThisServer(parseHostname(origin), address)) return false;
  // A server that is exposed to a network may be reached by any host name.
  return !isLoopback(address) || isThisServer(parseHostname(`http://${host}`), address);
}

const isThisServer = (host: string | undefined, address: string): boolean =>
  host !== undefined && (isLoopback(host) || host === address);

/** Returns undefined if the text is not a URL, such as the origin "null". */
function parseHostname(url: string): string | undefined {
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : undefined;
}

export const isLoopback = (host: string): boolean =>
  /^(localhost|.+\.localhost|127(\.\d+){3}|::1)$/.test(host);
