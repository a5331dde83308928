// What an operator should look at.

/** Beyond it, times of two nodes are hard to compare. */
export const SKEW_MAX_MILLIS = 1_000;

/** Bytes that wait for a link: it is slower than what is sent. */
export const QUEUED_MAX = 1_000_000;
