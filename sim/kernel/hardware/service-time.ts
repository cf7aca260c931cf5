import { InvariantViolation } from "../assert.ts";
import type { AnyMessage } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { Duration } from "../time.ts";

/** How long a core is busy with the message, as its role states it; 0 if it states nothing. */
export function serviceOf(instance: RoleInstance, message: AnyMessage): Duration {
  const { role } = instance;
  if (role.serviceTime === undefined) return 0 as Duration;
  const service = role.serviceTime(message, instance.setup);
  if (!(Number.isInteger(service) && service >= 0)) {
    throw new InvariantViolation(
      `${instance.address} states ${service} µs of service for ${message.kind}, expected a whole length`,
    );
  }
  return service;
}
