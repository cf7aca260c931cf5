/**
 * Builds the client configuration that connects the AWS SDK for JavaScript v3 to a simulated table.
 */

import type { ApiResponse } from "../operations/call.ts";
import { currentProcessContext } from "./process-context.ts";

/**
 * These types are copied from `@smithy/types`, so that users of the simulator do not need the SDK.
 */
interface HttpRequest {
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

interface HttpResponse {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

export interface SdkConfiguration {
  readonly region: string;
  readonly endpoint: string;
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string };
  readonly requestHandler: {
    handle(
      request: HttpRequest,
      options?: { readonly abortSignal?: unknown },
    ): Promise<{ readonly response: HttpResponse }>;
    updateHttpClientConfig(): void;
    httpHandlerConfigs(): Readonly<Record<string, never>>;
  };
  readonly maxAttempts: number;
  readonly retryMode: "standard";
  readonly defaultsMode: "standard";
  readonly useDualstackEndpoint: false;
  readonly useFipsEndpoint: false;
  readonly accountIdEndpointMode: "disabled";
  readonly authSchemePreference: string[];
  readonly endpointDiscoveryEnabled: false;
}

export type CallApi = (operation: string, input: unknown) => Promise<ApiResponse>;

/** @param fallback handles calls from code that is not part of a simulated program */
export const sdkConfiguration = (fallback: CallApi): SdkConfiguration => ({
  region: "us-east-1",
  endpoint: "http://simulated.invalid",
  credentials: { accessKeyId: "simulated", secretAccessKey: "simulated" },
  requestHandler: {
    async handle({ headers, body }, { abortSignal } = {}) {
      const call = currentProcessContext()?.call ?? fallback;
      const operation = headers["x-amz-target"]?.split(".")[1] ?? "";
      const pendingResponse = call(operation, JSON.parse(decodeBody(body)));
      return { response: toHttpResponse(await raceWithAbort(pendingResponse, abortSignal)) };
    },
    updateHttpClientConfig: () => {},
    httpHandlerConfigs: () => ({}),
  },
  // Setting these explicitly stops the SDK from reading config files, which would take real event
  // loop turns.
  maxAttempts: 4,
  retryMode: "standard",
  defaultsMode: "standard",
  useDualstackEndpoint: false,
  useFipsEndpoint: false,
  accountIdEndpointMode: "disabled",
  authSchemePreference: ["sigv4"],
  endpointDiscoveryEnabled: false,
});

const decodeBody = (body: unknown): string =>
  typeof body === "string" ? body : new TextDecoder().decode(body as Uint8Array);

const encoder = new TextEncoder();

function toHttpResponse({ status, body, isUnanswered }: ApiResponse): HttpResponse {
  // The SDK retries this error, as it does a real connection timeout.
  if (isUnanswered)
    throw Object.assign(new Error("the request timed out"), { name: "TimeoutError" });
  return {
    statusCode: status,
    headers: { "content-type": "application/x-amz-json-1.0" },
    body: encoder.encode(JSON.stringify(body)),
  };
}

function raceWithAbort(
  pendingResponse: Promise<ApiResponse>,
  signal: unknown,
): Promise<ApiResponse> {
  if (!(signal instanceof AbortSignal)) return pendingResponse;
  return new Promise((resolve, reject) => {
    const stop = (): void =>
      reject(Object.assign(new Error("Request aborted"), { name: "AbortError" }));
    if (signal.aborted) return stop();
    signal.addEventListener("abort", stop, { once: true });
    pendingResponse.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}
