/** Requests to Patroni's REST API. */

import { request } from "node:http";
import { text } from "node:stream/consumers";
import type { HostAddress } from "./network.ts";

export const restPort = 8008;

export interface PatroniResponse {
  readonly status: number;
  readonly text: string;
}

/** Sends a GET, or a POST if there is a body. Like HAProxy's checks, each uses a new connection. */
export function callPatroni(
  { ip }: HostAddress,
  path: string,
  timeoutMs: number,
  body?: object,
): Promise<PatroniResponse> {
  const method = body === undefined ? "GET" : "POST";
  const signal = AbortSignal.timeout(timeoutMs);
  return new Promise((resolve, reject) => {
    request({ host: ip, port: restPort, path, method, signal, agent: false }, (response) =>
      text(response).then((text) => resolve({ status: response.statusCode!, text }), reject),
    )
      .on("error", reject)
      .end(body && JSON.stringify(body));
  });
}
