/** The playground's web worker. `reports/browser/playground-worker-client.ts` is its client. */

import type { Scenario } from "../../../../scenarios/engine/scenario.ts";
import { type PlaygroundRequest, runPlaygroundRequest } from "./lab-request.ts";

interface Port {
  onmessage: (event: { readonly data: { readonly kind: string; readonly request: never } }) => void;
  postMessage(reply: { readonly value: unknown } | { readonly error: string }): void;
}

/**
 * Passes each request of the page to the handler for its kind. An exception becomes an error reply.
 *
 * @param load finds a catalog scenario by name
 */
export function serve(port: Port, load: (name: string) => Promise<Scenario>): void {
  const handlers: Readonly<Record<string, (request: never) => unknown>> = {
    lab: async (request: PlaygroundRequest) =>
      runPlaygroundRequest(await load(request.scenario), request),
  };
  port.onmessage = async ({ data: { kind, request } }) => {
    try {
      port.postMessage({ value: await handlers[kind]!(request) });
    } catch (error) {
      port.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
