/**
 * Returns the milliseconds since the page was opened. While an event is being handled, it returns that event's
 * timestamp, because a slow device may handle a tap much later, and two quick taps would then seem far apart.
 */
export const pageAgeMs = (): number => globalThis.event?.timeStamp ?? performance.now();
