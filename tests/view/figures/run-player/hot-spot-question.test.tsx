import { fireEvent, render, screen } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { HotSpotList, HotSpotRun } from '#view/figures/run-player/hot-spot-question.tsx';
import { sampleFigure } from '../sample-figure.ts';

const run = { nodes: sampleFigure.nodes, events: sampleFigure.events };
const spots = [
  { id: 'first', node: 'payments', at: 5, text: 'the first charge', why: 'It was asked for.' },
  { id: 'second', node: 'payments', at: 19, text: 'the **second** charge', why: 'Nobody wanted it.', isRight: true },
  { id: 'again', node: 'you', at: 14, text: 'sending again', why: 'That is what a client must do.' },
];

/**
 * Renders the picture and its list. `chosen` is the selected spot's ID, and `chosenIds` collects the learner's choices.
 */
function renderQuestion(chosen: string | null, isAnswered: boolean) {
  const chosenIds: string[] = [];
  const sharedProps = { spots, chosen, isAnswered, onChoose: (id: string) => chosenIds.push(id) };
  const { container } = render(
    <>
      <HotSpotRun {...sharedProps} run={run} title="The run" />
      <HotSpotList {...sharedProps} legend="Point at what is wrong." />
    </>,
  );
  return { chosenIds, container };
}

test('every spot in the picture is also in the list, with the same number', () => {
  const { container } = renderQuestion(null, false);
  expect(screen.getAllByRole('radio').map((radio) => radio.closest('label')?.textContent)).toEqual([
    '1 the first charge',
    '2 the second charge',
    '3 sending again',
  ]);
  expect([...container.querySelectorAll('[data-spot]')].map((spot) => spot.textContent?.trim())).toEqual([
    '1',
    '2',
    '3',
  ]);
});

test('the steps aren’t numbered, so they can’t be confused with the spots', () => {
  const { container } = renderQuestion(null, false);
  fireEvent.click(screen.getByText('Steps as text'));
  const steps = [...container.querySelectorAll('details ul > li')].map((step) => step.textContent);
  expect(steps).toEqual(run.events.map(({ text }) => markupToPlainText(text)));
});

test('a picture that’s taller than its frame starts scrolled to the top', () => {
  const heightSpies = [
    vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(100),
    vi.spyOn(HTMLElement.prototype, 'scrollHeight', 'get').mockReturnValue(400),
  ];
  renderQuestion(null, false);
  expect(screen.getByRole('group', { name: 'Diagram' }).scrollTop).toBe(0);
  for (const spy of heightSpies) spy.mockRestore();
});

test('a spot can be chosen in the list or in the picture', () => {
  const { chosenIds, container } = renderQuestion(null, false);
  fireEvent.click(screen.getByRole('radio', { name: /second charge/ }));
  const spot = container.querySelector('[data-spot="again"] circle');
  expect(spot).not.toBeNull();
  if (spot) fireEvent.click(spot);
  expect(chosenIds).toEqual(['second', 'again']);
});

test('after the answer, the correct spot is explained, the spots are marked, and the picture ignores taps', () => {
  const { chosenIds, container } = renderQuestion('first', true);
  expect(screen.getByText('Nobody wanted it.')).toBeTruthy();
  expect(container.querySelector('[data-spot="second"]')?.getAttribute('data-look')).toBe('right');
  expect(container.querySelector('[data-spot="first"]')?.getAttribute('data-look')).toBe('wrong');
  const spot = container.querySelector('[data-spot="again"]');
  if (spot) fireEvent.click(spot);
  expect(chosenIds).toEqual([]);
});
