/**
 * Errors for requests that the API rejects before it accesses a table. The messages match
 * DynamoDB's.
 */

/** The API's ValidationException. */
export class ValidationError extends Error {
  override name = "ValidationError";
}

/** A validation error whose message is the same whichever request parameter held the value. */
export class BareValidationError extends ValidationError {}

/**
 * The API's SerializationException: the JSON does not have the shape that the operation expects.
 */
export class SerializationError extends Error {
  override name = "SerializationError";
}
