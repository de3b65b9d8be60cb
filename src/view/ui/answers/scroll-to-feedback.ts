/** Scrolls the judged options into view, but never so far that the `start` of the feedback is out of sight. */
export function scrollToFeedback(start: Element | null | undefined): void {
  const judged = start?.closest('[data-answered]')?.querySelectorAll('[data-option][data-right]') ?? [];
  [...judged].at(-1)?.scrollIntoView({ block: 'nearest' });
  start?.scrollIntoView({ block: 'nearest' });
}
