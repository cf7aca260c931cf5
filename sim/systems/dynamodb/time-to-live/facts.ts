/**
 * The event that a leader records for observers when it deletes an expired item. The delete can
 * still be lost if the leader fails.
 */
export type { ItemExpired } from "../../../client/facts.ts";
