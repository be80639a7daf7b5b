/** Thrown for an unsupported feature that shows only while the search runs. The message completes "… can't be explored: ". */
export class CannotExplore extends Error {}
