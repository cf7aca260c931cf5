/**
 * Fragment identifiers within a report, such as `#t=12.480`, `#op=381` and `#ev=91234`. Links into
 * later cases include the case number.
 */

import { linkText } from "../../sim/parts/text/number-text.ts";

/** Cases are numbered from 1. The first case has no prefix, which keeps its links short. */
const casePrefix = (caseNumber: number): string => (caseNumber === 1 ? "" : `case=${caseNumber}&`);

/** The ID of a point in time, given in µs. */
export const timeId = (caseNumber: number, micros: number): string =>
  `${casePrefix(caseNumber)}t=${linkText(micros)}`;

/** The ID of an operation, given its request number. */
export const operationId = (caseNumber: number, request: number): string =>
  `${casePrefix(caseNumber)}op=${request}`;
