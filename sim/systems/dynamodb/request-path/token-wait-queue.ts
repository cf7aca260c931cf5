/** Holds requests while admission control fetches tokens for their tables. */

import type { Address } from "../../../kernel/role.ts";
import type { AdmissionDecision } from "../admission/token-wait-queue.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { RoutedRequest, RouterEffects, RouterState } from "./state.ts";

export function awaitTokens(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  effects: RouterEffects,
): void {
  state.waiting ??= new Map();
  state.waiting.set(request.request, { client, request });
  if (state.waiting.size === 1) watchTokens(state, effects);
}

/** Sets a timeout after which the router decides without the tokens. */
export function watchTokens({ setup, waiting }: RouterState, effects: RouterEffects): void {
  if (waiting === undefined || waiting.size === 0) return;
  const { tokenPatience } = setup.config;
  effects.setTimer("tokens", tokenPatience, tokenPatience);
}

/**
 * Removes the requests that admission control has decided from the queue, and returns them with
 * their decisions.
 */
export function takeDecidedRequests(
  { waiting }: RouterState,
  decided: readonly AdmissionDecision[],
): readonly (Pick<RoutedRequest, "client" | "request"> & Pick<AdmissionDecision, "throttle">)[] {
  return decided.flatMap(({ request, throttle }) => {
    const found = waiting?.get(request);
    waiting?.delete(request);
    return found === undefined ? [] : [{ ...found, throttle }];
  });
}
