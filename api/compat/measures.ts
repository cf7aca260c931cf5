import { dynamodbMeasures } from "../../properties/dynamodb/measures.ts";
import { measuresOf as measuresOfAny, type Observed } from "../../properties/metrics/measures.ts";
import type { Measures } from "../../properties/property.ts";

type Told = Parameters<typeof dynamodbMeasures>[0];

/** @deprecated What `quorate/properties/measures` gave when every run was one of DynamoDB. */
export const measuresOf = (observed: Observed & Told): Measures => ({
  ...measuresOfAny(observed),
  ...dynamodbMeasures(observed),
});
