import { fireEvent, render, screen, within } from '@testing-library/preact';
import { useState } from 'preact/hooks';
import { expect, test } from 'vitest';
import { CheckboxList } from '#view/ui/answers/checkbox-list.tsx';
import { ChoiceBlank, FilledBlank } from '#view/ui/answers/choice-blank.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { MatchList } from '#view/ui/answers/match-list.tsx';
import { NumberField } from '#view/ui/controls/number-field.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { OrderList } from '#view/ui/answers/order-list.tsx';

const options = [
  { id: 'lost', text: 'It is lost', why: 'Nothing was lost.' },
  { id: 'kept', text: 'It is kept', why: 'A majority has it.' },
  { id: 'twice', text: 'It is there twice', why: 'A key prevents it.' },
];

test('a learner chooses an option by its radio button, in a group that is named after the question', () => {
  const chosenIds: string[] = [];
  render(
    <OptionList
      legend="What happens to the entry?"
      options={options}
      chosen={null}
      onChoose={(id) => chosenIds.push(id)}
    />,
  );
  const group = screen.getByRole('group', { name: 'What happens to the entry?' });
  fireEvent.click(within(group).getByRole('radio', { name: 'It is kept' }));
  expect(chosenIds).toEqual(['kept']);
  expect(screen.queryByText('A majority has it.')).toBeNull();
});

test('a heading on the screen can label the group of options', () => {
  render(
    <>
      <h1 id="question">What happens?</h1>
      <OptionList labelledBy="question" options={options} chosen="lost" onChoose={() => {}} />
    </>,
  );
  const group = screen.getByRole('group', { name: 'What happens?' });
  expect(within(group).getByRole<HTMLInputElement>('radio', { name: 'It is lost' }).checked).toBe(true);
});

test('after the answer, every option has an explanation, and the chosen one is marked in text, not only by colour', () => {
  render(<OptionList legend="What happens?" options={options} chosen="lost" onChoose={() => {}} right={['kept']} />);
  const [lostText, keptText] = screen.getAllByRole('listitem').map((item) => item.textContent);
  expect(lostText).toBe('Wrong: It is lost\u00A0Nothing was lost.');
  expect(keptText).toBe('Correct: It is kept\u00A0A majority has it.');
  expect(screen.getByText('A key prevents it.').closest('details')?.open).toBe(false);
  expect(screen.queryByRole('radio')).toBeNull();
});

test('a list of checkboxes says how many options to choose, and how many are chosen', () => {
  function StatefulCheckboxList() {
    const [chosen, setChosen] = useState<readonly string[]>([]);
    return (
      <CheckboxList
        legend="Which two?"
        options={options}
        chosen={chosen}
        onChoose={setChosen}
        count={2}
        hasDigitShortcuts
      />
    );
  }
  render(<StatefulCheckboxList />);
  expect(screen.getByText('Choose 2 (0 selected)')).toBeTruthy();
  fireEvent.click(screen.getByRole('checkbox', { name: 'It is lost' }));
  fireEvent.click(screen.getByRole('checkbox', { name: 'It is kept' }));
  expect(screen.getByText('Choose 2 (2 selected)')).toBeTruthy();
  fireEvent.click(screen.getByRole('checkbox', { name: 'It is lost' }));
  expect(screen.getByText('Choose 2 (1 selected)')).toBeTruthy();
  // Key 2 deselects "It is kept", key 3 selects the third option, and key 4 has no option.
  for (const key of '234') fireEvent.keyDown(document.body, { key });
  expect(screen.getByRole('checkbox', { checked: true })).toHaveProperty('value', 'twice');
});

test('if several options are correct, each one says whether the learner chose it', () => {
  render(<CheckboxList options={options} chosen={['kept']} onChoose={() => {}} count={2} right={['kept', 'twice']} />);
  expect(screen.getByText('You chose this.').closest('li')?.textContent).toContain('It is kept');
});

function StatefulOrderList() {
  const [order, setOrder] = useState<readonly string[]>(['lost', 'kept', 'twice']);
  return (
    <>
      <OrderList legend="In which order?" steps={options} order={order} onReorder={setOrder} />
      <LiveRegion />
    </>
  );
}

test('a button moves a step, keeps the focus, and announces the new position', () => {
  render(<StatefulOrderList />);
  const downButton = screen.getByRole('button', { name: 'Move down It is lost' });
  downButton.focus();
  fireEvent.click(downButton);
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    '1It is keptMove upMove down',
    '2It is lostMove upMove down',
    '3It is there twiceMove upMove down',
  ]);
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Move down It is lost' }));
  expect(screen.getByRole('status').textContent?.trim()).toBe('Now step 2 of 3');
});

test('the arrow keys move the step whose button has the focus', () => {
  render(<StatefulOrderList />);
  screen.getByRole('button', { name: 'Move up It is lost' }).focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp']) {
    fireEvent.keyDown(document.activeElement as Element, { key });
  }
  expect(screen.getAllByRole('listitem')[1]?.textContent).toBe('2It is lostMove upMove down');
});

test('the first step can’t move up, but its button can still be reached with the keyboard', () => {
  render(<StatefulOrderList />);
  const upButton = screen.getByRole('button', { name: 'Move up It is lost' });
  expect(upButton.getAttribute('aria-disabled')).toBe('true');
  fireEvent.click(upButton);
  expect(screen.getAllByRole('listitem')[0]?.textContent).toBe('1It is lostMove upMove down');
});

test('after the answer, the correct order is shown, with the position that the learner gave each step', () => {
  render(
    <OrderList
      legend="Order"
      steps={options}
      order={['kept', 'lost', 'twice']}
      right={['lost', 'kept', 'twice']}
      onReorder={() => {}}
    />,
  );
  const items = screen.getAllByRole('listitem');
  expect(items[0]?.textContent).toContain('1. It is lost\u00A0You put it at 2. Nothing was lost.');
  expect(items[2]?.textContent).toContain('3. It is there twice\u00A0A key prevents it.');
});

test('a check mark shows which steps the learner put in the correct position, and no step has a cross', () => {
  const correctOrder = ['lost', 'kept', 'twice'];
  render(
    <OrderList
      legend="Order"
      steps={options}
      order={['kept', 'lost', 'twice']}
      right={correctOrder}
      onReorder={() => {}}
    />,
  );
  const hasCheckMarks = screen.getAllByRole('listitem').map((item) => item.querySelector('svg') !== null);
  expect(hasCheckMarks).toEqual([false, false, true]);
});

const pairs = [
  { id: 'lease', left: 'Lease', right: 'runs out', why: 'It has a time.' },
  { id: 'lock', left: 'Lock', right: 'is released', why: 'It has none.' },
];

function StatefulMatchList() {
  const [matches, setMatches] = useState({});
  return (
    <>
      <MatchList legend="Match" pairs={pairs} offered={['lock', 'lease']} matches={matches} onMatch={setMatches} />
      <LiveRegion />
    </>
  );
}

const tap = (...names: string[]) => names.forEach((name) => fireEvent.click(screen.getByRole('button', { name })));
/** Returns the text of the card that has been matched with `name`, if there is one. */
const queryMatchFor = (name: string) =>
  screen.queryByRole('button', { description: `Matched with ${name}` })?.textContent;

test('a tap on each side makes a pair, whichever side comes first, and the pair is announced', () => {
  render(<StatefulMatchList />);
  tap('Lease', 'runs out', 'is released', 'Lock');
  expect(['Lease', 'Lock'].map(queryMatchFor)).toEqual(['runs out', 'is released']);
  expect(screen.getByRole('status').textContent).toBe('Lock: is released. 2 of 2 matched.');
});

test('matching a card again removes its earlier match', () => {
  render(<StatefulMatchList />);
  tap('Lease', 'runs out', 'Lock', 'runs out');
  expect(['Lease', 'Lock'].map(queryMatchFor)).toEqual([undefined, 'runs out']);
});

test('a tap on the same side selects another card, and a second tap on that card deselects it', () => {
  render(<StatefulMatchList />);
  tap('Lease', 'Lock');
  expect(screen.getByRole('button', { pressed: true }).textContent).toBe('Lock');
  tap('Lock');
  expect(screen.queryByRole('button', { pressed: true })).toBeNull();
});

test('after the answer, each row shows both the chosen match and the correct one', () => {
  render(
    <MatchList
      legend="Match"
      pairs={pairs}
      offered={['lock', 'lease']}
      matches={{ lease: 'lock', lock: 'lock' }}
      onMatch={() => {}}
      isAnswered
    />,
  );
  const listChoicesFor = (name: string) =>
    within(screen.getByRole('list', { name }))
      .getAllByRole('listitem')
      .map((item) => item.textContent);
  expect(listChoicesFor('Lease')).toEqual(['Wrong: is released\u00A0', 'Correct: runs out\u00A0It has a time.']);
  expect(listChoicesFor('Lock')).toEqual(['Correct: is released\u00A0It has none.']);
});

test('a spare match is offered like the others, and after the answer it is shown as left over', () => {
  const matchProps = {
    legend: 'Match',
    pairs,
    spares: [{ id: 'spare', right: 'is copied', why: 'Neither is copied.' }],
    offered: ['lock', 'spare', 'lease'],
    matches: { lease: 'spare', lock: 'lock' },
    onMatch: () => {},
  };
  const { rerender } = render(<MatchList {...matchProps} />);
  expect(queryMatchFor('Lease')).toBe('is copied');
  expect(document.body.textContent).not.toContain('Neither is copied.');
  rerender(<MatchList {...matchProps} isAnswered />);
  const leaseText = screen.getByRole('list', { name: 'Lease' }).textContent;
  expect(leaseText).toBe('Wrong: is copied\u00A0Correct: runs out\u00A0It has a time.');
  expect(screen.getByRole('list', { name: 'Left over' }).textContent).toBe(
    'Correct: is copied\u00A0Neither is copied.',
  );
});

test('a learner fills a blank from its list, and after the answer it shows both the chosen word and the correct one', () => {
  const chosenIds: string[] = [];
  const blankOptions = [
    { id: 'a', text: 'expires' },
    { id: 'b', text: 'waits' },
  ];
  const { rerender } = render(
    <ChoiceBlank label="Blank 1 of 1" options={blankOptions} chosen={null} onChoose={(id) => chosenIds.push(id)} />,
  );
  fireEvent.change(screen.getByRole('combobox', { name: 'Blank 1 of 1' }), { target: { value: 'b' } });
  expect(chosenIds).toEqual(['b']);
  rerender(<FilledBlank options={blankOptions} chosen={null} />);
  expect(document.body.textContent).toBe('blank');
  rerender(<FilledBlank number={2} options={blankOptions} chosen={null} />);
  expect(document.body.textContent).toBe('blank\u00A02');
  rerender(<FilledBlank number={2} options={blankOptions} chosen="b" />);
  expect(document.body.textContent).toBe('2waits');
  rerender(<FilledBlank options={blankOptions} chosen="b" right="a" />);
  expect(document.body.textContent).toContain('You chose: waits . Correct: expires');
});

test('a number field has a unit, and explains what is wrong with the input', () => {
  render(<NumberField label="How many nodes?" unit="nodes" value="x" onInput={() => {}} error="Type a number." />);
  const field = screen.getByRole('textbox', { name: 'How many nodes?' });
  expect(field.getAttribute('aria-invalid')).toBe('true');
  const descriptions = (field.getAttribute('aria-describedby') ?? '')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent);
  expect(descriptions).toEqual(['nodes', 'Type a number.']);
});
