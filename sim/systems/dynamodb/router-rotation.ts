/**
 * Moves a background sender to the next request router after a failed attempt, unless it has already
 * left that attempt's router. Otherwise several failures could take it back to the same one.
 */
export function leaveRouter(
  sender: { router: number },
  attempt: { readonly router?: number },
): void {
  if (attempt.router === sender.router) sender.router += 1;
}
