/** A router numbers the steps of a query or scan downward, with this many IDs for each request. */
const stepsPerRequest = 65_536;
/** DynamoDB's own components number their requests from here. */
const firstInternalId = 0x10_0000_0000_0000;

/** Names a request that a replica received, with the ID that its client knows. */
export function formatRequestLabel(id: number): string {
  const original = id < -1 ? Math.floor((-id - 1) / stepsPerRequest) : id;
  return original < 0 || original >= firstInternalId ? "an internal request" : `r${original}`;
}
