/** An HTTP server for the AWS JSON 1.0 protocol of DynamoDB and DynamoDB Streams. */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { crc32, gunzipSync } from "node:zlib";
import { tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { readSignedRegion } from "../calls/call-traits.ts";
import type { ApiResponse } from "../operations/call.ts";
import { findForbiddenSource } from "./origin-check.ts";

/** What the HTTP headers say about a call. */
interface RequestDetails {
  /** The host and port that the client connected to. */
  readonly host: string | undefined;
  /** The Region in the request's signature. */
  readonly region: string | undefined;
  /** The SDK's attempt number, starting at 1. */
  readonly attempt: number | undefined;
}

export interface ApiBackend {
  call(operation: string, input: unknown, details?: RequestDetails): Promise<ApiResponse>;
  /** Returns a random integer in [0, count), for generating request IDs. */
  pick(count: number): number;
  /** Handles a request under `controlPath`. Resolves to undefined for an unknown route. */
  control(method: string, path: string, body: string): Promise<object | undefined>;
  onError(error: unknown): void;
}

const controlPath = "/_quorate";

/** The maximum request size that AWS accepts. */
const maxBodyBytes = 16 * 1024 * 1024;

/** Resolves once the server is listening, and rejects if the port is in use. */
export function serveApi(backend: ApiBackend, port: number, address: string): Promise<Server> {
  const server = createServer((request, response) => {
    handleRequest(backend, address, request, response).catch((error: unknown) => {
      backend.onError(error);
      if (response.headersSent) response.destroy();
      else
        sendJson(backend, response, 500, {
          __type: "com.amazonaws.dynamodb.v20120810#InternalServerError",
        });
    });
  });
  // Closing an idle connection can race with the client's next request, which would look like a fault.
  server.keepAliveTimeout = 0;
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, address, () => {
      server.off("error", reject);
      resolve(server);
    });
  });
}

async function handleRequest(
  backend: ApiBackend,
  address: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { method = "GET", url = "/", headers } = request;
  const forbidden = findForbiddenSource(headers, address);
  if (forbidden !== undefined) return sendText(response, 403, `${forbidden}\n`);
  if (headers.origin !== undefined) allowOrigin(request, response, headers.origin);
  if (method === "OPTIONS") return sendText(response, 200, "");
  const body = await readBody(request);
  if (body === "too large") {
    response.setHeader("connection", "close");
    return sendText(response, 413, "");
  }
  if (body === "malformed") return sendJson(backend, response, 400, malformed);
  if (url.startsWith(controlPath))
    return handleControl(backend, response, method, url, body.toString());
  if (method === "GET" && url === "/") {
    return sendText(response, 200, "healthy: dynamodb.us-east-1.amazonaws.com ");
  }
  if (method !== "POST" || !headers["content-type"]?.startsWith("application/x-amz-json-1.0")) {
    return sendText(response, 404, "<UnknownOperationException/>\n");
  }
  const operation =
    /^DynamoDB(?:Streams)?_20120810\.(\w+)$/.exec(String(headers["x-amz-target"]))?.[1] ?? "";
  const input = tryParseJson(body.toString());
  if (input === undefined) return sendJson(backend, response, 400, malformed);
  const {
    status,
    body: payload,
    isUnanswered,
  } = await backend.call(operation, input, readDetails(request));
  // Close the connection, so that the caller sees a real timeout with an unknown outcome.
  if (isUnanswered) response.destroy();
  else sendJson(backend, response, status, payload);
}

const malformed = { __type: "com.amazon.coral.service#SerializationException" };

function readDetails({ headers }: IncomingMessage): RequestDetails {
  const attempt = /attempt=(\d+)/.exec(String(headers["amz-sdk-request"] ?? ""))?.[1];
  return {
    host: headers.host,
    region: readSignedRegion(headers.authorization),
    attempt: attempt === undefined ? undefined : Number(attempt),
  };
}

/** Sets the CORS headers with which a web page on this machine can use the SDK. */
function allowOrigin({ headers }: IncomingMessage, response: ServerResponse, origin: string): void {
  response.setHeader("access-control-allow-origin", origin);
  response.setHeader("access-control-allow-methods", "GET, POST");
  response.setHeader(
    "access-control-allow-headers",
    headers["access-control-request-headers"] ?? "",
  );
  response.setHeader("access-control-expose-headers", "x-amzn-requestid, x-amz-crc32, date");
  response.setHeader("vary", "origin");
}

type RequestBody = Buffer | "too large" | "malformed";

/** Never resolves if the client disconnects first, because no response can be sent. */
const readBody = (request: IncomingMessage): Promise<RequestBody> =>
  new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on("data", (chunk: Buffer) => {
      size += chunk.length;
      if (size <= maxBodyBytes) chunks.push(chunk);
    });
    request.on("end", () => {
      // Closing a connection with unread data would reset it before the client has the response.
      if (size > maxBodyBytes) return resolve("too large");
      const body = chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks);
      resolve(request.headers["content-encoding"] === "gzip" ? decompress(body) : body);
    });
  });

function decompress(body: Buffer): RequestBody {
  try {
    return gunzipSync(body, { maxOutputLength: maxBodyBytes });
  } catch (error) {
    return error instanceof RangeError ? "too large" : "malformed";
  }
}

async function handleControl(
  backend: ApiBackend,
  response: ServerResponse,
  method: string,
  url: string,
  body: string,
): Promise<void> {
  try {
    const payload = await backend.control(method, url.slice(controlPath.length), body);
    if (payload === undefined) return sendText(response, 404, `unknown route: ${method} ${url}\n`);
    response.setHeader("content-type", "application/json");
    sendText(response, 200, `${JSON.stringify(payload, undefined, 2)}\n`);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    sendText(response, 400, `${error.message}\n`);
  }
}

function sendText(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-length": Buffer.byteLength(text) });
  response.end(text);
}

function sendJson(
  backend: ApiBackend,
  response: ServerResponse,
  status: number,
  payload: object,
): void {
  // Node.js sends a string body in the same write as the headers.
  const body = JSON.stringify(payload);
  response.writeHead(status, {
    server: "Server",
    "content-type": "application/x-amz-json-1.0",
    "content-length": Buffer.byteLength(body),
    "x-amzn-requestid": requestId(backend),
    // The SDKs for languages other than JavaScript verify this checksum.
    "x-amz-crc32": String(crc32(body)),
  });
  response.end(body);
}

const idCharacters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const idSuffix = "".padEnd(42, idCharacters);

/** Generates an ID in AWS's format: 52 characters from 0-9 and A-Z, of which 10 are random. */
function requestId({ pick }: ApiBackend): string {
  return formatBase36(pick(36 ** 5)) + formatBase36(pick(36 ** 5)) + idSuffix;
}

/** Returns five digits. `toString(36)` and `toUpperCase` are several times slower. */
function formatBase36(number: number): string {
  let digits = "";
  for (let rest = number; digits.length < 5; rest = Math.floor(rest / 36))
    digits = idCharacters[rest % 36] + digits;
  return digits;
}
