/**
 * The backend of the HTTP server, which implements the AWS JSON 1.0 protocol of DynamoDB and
 * DynamoDB Streams.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { crc32 } from "node:zlib";
import type { ApiResponse } from "../operations/call.ts";
import { isAllowed } from "./origin-check.ts";

export interface ApiBackend {
  call(operation: string, input: unknown): Promise<ApiResponse>;
  /** Returns a random integer in [0, count), for generating request IDs. */
  pick(count: number): number;
  /** Handles a request under `controlPath`. Resolves to undefined for an unknown route. */
  control(method: string, path: string, body: string): Promise<object | undefined>;
  /** Receives unexpected errors. */
  onError(error: unknown): void;
}

export const controlPath = "/_quorate";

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
  if (!isAllowed(headers, address)) {
    const message = `requests from ${headers.origin ?? headers.host} are not allowed: expected a request from this machine`;
    return sendText(response, 403, `${message}\n`);
  }
  const body = await readBody(request);
  if (body === undefined) {
    response.setHeader("connection", "close");
    return sendText(response, 413, "");
  }
  if (url.startsWith(controlPath)) return handleControl(backend, response, method, url, body);
  if (method === "GET" && url === "/") {
    return sendText(response, 200, "healthy: dynamodb.us-east-1.amazonaws.com ");
  }
  if (method !== "POST" || !headers["content-type"]?.startsWith("application/x-amz-json-1.0")) {
    return sendText(response, 404, "<UnknownOperationException/>\n");
  }
  const [, operation = ""] =
    /^DynamoDB(?:Streams)?_20120810\.(\w+)$/.exec(String(headers["x-amz-target"])) ?? [];
  const input = tryParseJson(body);
  if (input === undefined) return sendJson(backend, response, 400, malformed);
  const { status, body: payload, isUnanswered } = await backend.call(operation, input);
  // Close the connection, so that the caller sees a real timeout with an unknown outcome.
  if (isUnanswered) response.destroy();
  else sendJson(backend, response, status, payload);
}

const malformed = { __type: "com.amazon.coral.service#SerializationException" };

/** Returns undefined if the body exceeds the size limit. */
async function readBody(request: IncomingMessage): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += (chunk as Buffer).length;
    if (size > maxBodyBytes) return undefined;
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks).toString("utf8");
}

/** Returns undefined if the text is not valid JSON. */
function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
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
  const body = Buffer.from(JSON.stringify(payload));
  response.writeHead(status, {
    server: "Server",
    "content-type": "application/x-amz-json-1.0",
    "content-length": body.length,
    "x-amzn-requestid": requestId(backend),
    // The SDKs for languages other than JavaScript verify this checksum.
    "x-amz-crc32": String(crc32(body)),
  });
  response.end(body);
}

/** Generates an ID in AWS's format: 52 characters from 0-9 and A-Z. */
function requestId({ pick }: ApiBackend): string {
  let id = "";
  while (id.length < 52)
    id += pick(36 ** 4)
      .toString(36)
      .padStart(4, "0");
  return id.toUpperCase();
}
