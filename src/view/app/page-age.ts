/**
 * Returns the milliseconds since the page was opened. While a tap or key press is being handled, it returns the event's
 * own timestamp, because a slow device may handle a tap much later, and two quick taps would then seem far apart.
 */
export const pageAgeMs = (): number => globalThis.event?.timeStamp ?? performance.now();
