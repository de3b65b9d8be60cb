/** Scrolls the last marked option into view, but never so far that `feedbackStart` goes out of view. */
export function scrollToFeedback(feedbackStart: Element | null | undefined): void {
  const markedOptions = feedbackStart?.closest('[data-answered]')?.querySelectorAll('[data-option][data-right]') ?? [];
  [...markedOptions].at(-1)?.scrollIntoView({ block: 'nearest' });
  feedbackStart?.scrollIntoView({ block: 'nearest' });
}
