import { cleanup, render } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { useRevealFooter } from '#view/features/item/item-question.tsx';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function AnsweredQuestion() {
  useRevealFooter(emptyAnswerDraft);
  return <div data-foot />;
}

// The viewport is 740 px high and the footer is 100 px high, so a footer at 700 px is cut off by 60 px.
test.each([
  ['are cut off', 700, [[0, 60]]],
  ['are in view', 600, []],
  ['follow options that are out of view', 800, []],
])('the page scrolls only as far as needed if the buttons %s', (_position, footerTopPx, expectedScrolls) => {
  const scrollBy = vi.fn<() => void>();
  vi.useFakeTimers();
  vi.stubGlobal('innerHeight', 740);
  vi.stubGlobal('scrollBy', scrollBy);
  const { container } = render(<AnsweredQuestion />);
  container.firstElementChild!.getBoundingClientRect = () => new DOMRect(0, footerTopPx, 360, 100);
  expect(scrollBy).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(scrollBy.mock.calls).toEqual(expectedScrolls);
});
