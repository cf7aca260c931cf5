/** The playground's web worker. `reports/browser/playground-worker-client.ts` is its client. */

import type { LabRequest, LabState } from "../../../../reports/browser/lab-protocol.ts";
import type { PlanTabRequest } from "../../../../reports/browser/plan-tab-request.ts";
import type { Catalog } from "./lab-catalog.ts";
import { renderLabReport, runLabRequest, runLabSeeds } from "./lab-request.ts";

interface Port {
  onmessage: (event: { readonly data: { readonly kind: string; readonly request: never } }) => void;
  postMessage(reply: { readonly value: unknown } | { readonly error: string }): void;
}

/**
 * Passes each request of the page to the handler for its kind. An exception becomes an error reply.
 */
export function serve(
  port: Port,
  catalog: Catalog,
  loadHclParser: (base64: string) => Promise<void>,
): void {
  const handlers: Readonly<Record<string, (request: never) => unknown>> = {
    lab: (request: LabRequest) => runLabRequest(request, catalog),
    report: (state: LabState) => renderLabReport(state, catalog),
    spread: (state: LabState) => runLabSeeds(state, catalog),
    async plan(request: PlanTabRequest) {
      await loadHclParser(request.terraformParser);
      return (await import("../plan-tab/plan-files.ts")).planFiles(request);
    },
    "read-scenario": async (file: File) =>
      (await import("./lab-open.ts")).readDroppedScenario(file),
  };
  port.onmessage = async ({ data: { kind, request } }) => {
    try {
      port.postMessage({ value: await handlers[kind]!(request) });
    } catch (error) {
      port.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
