/** The worker's side of `reports/browser/playground-worker-client.ts`. */

export interface Port {
  onmessage: (event: { readonly data: { readonly kind: string; readonly request: never } }) => void;
  postMessage(reply: { value: unknown } | { error: string } | { progress: unknown }): void;
}

/**
 * Passes each request of the page to the handler for its kind. An exception becomes an error reply.
 */
export function serveRequests(
  port: Port,
  handlers: Readonly<
    Record<string, (request: never, report: (progress: unknown) => void) => unknown>
  >,
): void {
  port.onmessage = async ({ data: { kind, request } }) => {
    try {
      port.postMessage({
        value: await handlers[kind]!(request, (progress) => port.postMessage({ progress })),
      });
    } catch (error) {
      port.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
