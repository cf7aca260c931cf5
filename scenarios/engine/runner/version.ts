/**
 * Identifies the program that wrote a result. A run is exactly reproducible only with the same
 * version.
 */
export const tool = "quorate";
export const version = "0.11.0";
