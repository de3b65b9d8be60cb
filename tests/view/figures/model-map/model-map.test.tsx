import { cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import { renderToString } from 'preact-render-to-string';
import { groupModelsIntoLayers } from '#content/reference/model-order.ts';
import type { ConsistencyModel, ModelsBlock } from '#content/reference/models.ts';
import { selectModelsToJudge } from '#view/figures/model-map/model-history.ts';
import { ModelMap } from '#view/figures/model-map/model-map.tsx';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';

afterEach(() => {
  cleanup();
  announce('');
});

/**
 * Builds a model with an example history that it allows. `forbiddenBy` lists the models that forbid that history, and
 * `why` explains the verdict.
 */
const buildModel = (
  id: string,
  implies: readonly string[],
  forbiddenBy: readonly string[],
  why: string,
): ConsistencyModel => ({
  id,
  name: id,
  meaning: `The promise of ${id}.`,
  implies: [...implies],
  history: {
    operations: [
      { client: 'A', op: 'write x = 1', from: 0, until: 1 },
      { client: 'B', transaction: 'T1', op: 'read x: 0', from: 2, until: 3 },
    ],
    forbiddenBy: [...forbiddenBy],
    why,
  },
  sources: ['herlihy-1990'],
});

const models = [
  buildModel('Linear', ['Sequential'], [], 'It is the top.'),
  buildModel('Sequential', ['Reads', 'Writes'], ['Linear'], 'Real time is not kept.'),
  buildModel('Reads', [], ['Linear', 'Sequential', 'Writes'], 'A write is missed.'),
  buildModel('Writes', [], ['Linear', 'Sequential', 'Reads'], 'A read goes back.'),
];
const block: ModelsBlock = { kind: 'models', id: 'map', title: 'Four models', models };

const renderMap = () =>
  render(
    <>
      <ModelMap block={block} />
      <LiveRegion />
    </>,
  );
const getModelButton = (name: string) => screen.getByRole('button', { name: new RegExp(`^${name} implies`) });
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const listModelButtonTexts = () =>
  screen.getAllByRole('button', { name: / implies / }).map((button) => button.textContent);

test('models are shown in layers with the strongest first, and each says what it implies and what implies it', () => {
  renderMap();
  expect(groupModelsIntoLayers(models).map((layer) => layer.map(({ id }) => id))).toEqual([
    ['Linear'],
    ['Sequential'],
    ['Reads', 'Writes'],
  ]);
  expect(listModelButtonTexts()).toEqual([
    'Linear implies Sequential',
    'Sequential implies Reads and Writes, implied by Linear',
    'Reads implies none of the others, implied by Sequential',
    'Writes implies none of the others, implied by Sequential',
  ]);
});

test('selecting a model shows its guarantee and everything it implies, but no verdict yet', () => {
  renderMap();
  fireEvent.click(getModelButton('Linear'));
  expect(getModelButton('Linear').getAttribute('aria-pressed')).toBe('true');
  expect(screen.getByRole('heading', { name: 'Linear' })).toBeTruthy();
  expect(screen.getByText(/^Implies Sequential.*Reads and Writes.*None of the others/)).toBeTruthy();
  expect(screen.getByRole('status').textContent).toBe('Linear. The promise of Linear.');
  expect(screen.queryByText(/the history/)).toBeNull();
  expect(screen.queryByText(/It is the top/)).toBeNull();
});

test('the first answer is final, and reveals the verdict, the reason and whether each model allows the history', () => {
  renderMap();
  fireEvent.click(getModelButton('Linear'));
  expect(screen.getByRole('group', { name: 'Linear: is this history allowed?' })).toBeTruthy();
  press('Forbidden');
  expect(document.activeElement?.textContent).toBe('Not quite: Linear allows it.');
  expect(screen.getByText('It is the top.')).toBeTruthy();
  expect(listModelButtonTexts().every((text) => text?.endsWith('allows the history'))).toBe(true);
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Allowed' }).disabled).toBe(true);
});

test('the next history comes from a weaker model, and the selected model forbids it', () => {
  renderMap();
  fireEvent.click(getModelButton('Linear'));
  press('Allowed');
  press('Another history');
  expect(document.activeElement?.textContent).toBe('History 2 of 2');
  press('Forbidden');
  expect(document.activeElement?.textContent).toBe('Correct: Linear forbids it.');
  expect(screen.getByText(/^Sequential allows it, and next above it Linear forbids it\./).textContent).toContain(
    'Real time is not kept.',
  );
  expect(listModelButtonTexts().map((text) => text?.split('; ').at(-1))).toEqual([
    'forbids the history',
    'allows the history',
    'allows the history',
    'allows the history',
  ]);
  expect(screen.getByText(/^Allowed by Sequential, Reads and Writes\. Forbidden by Linear\./)).toBeTruthy();
});

test('a model’s questions use its own history and nearby ones that it forbids, and can start with either kind', () => {
  expect(models.map((model) => selectModelsToJudge(models, model).map(({ id }) => id))).toEqual([
    ['Linear', 'Sequential'],
    ['Reads', 'Writes', 'Sequential'],
    ['Reads', 'Writes'],
    ['Reads', 'Writes'],
  ]);
});

test('each model keeps the answer that the learner gave', () => {
  renderMap();
  fireEvent.click(getModelButton('Reads'));
  press('Allowed');
  fireEvent.click(getModelButton('Writes'));
  expect(screen.getByRole('button', { name: 'Allowed' })).toBeTruthy();
  fireEvent.click(getModelButton('Reads'));
  expect(screen.getByText('Correct: Reads allows it.')).toBeTruthy();
});

test('a history is shown both as a diagram and as text', () => {
  renderMap();
  fireEvent.click(getModelButton('Linear'));
  expect(screen.getByRole('img').getAttribute('aria-label')).toMatch(/^History 1 of 2.*A and B.*all 2 steps/);
  press('As text');
  const steps = within(screen.getByRole('list', { name: 'Steps as text' })).getAllByRole('listitem');
  expect(steps.map((step) => step.textContent)).toEqual([
    // Each item starts with its step number.
    '1A, from 0 to 1: write x = 1.',
    '2B, in T1, from 2 to 3: read x: 0.',
  ]);
});

test('the arrow keys follow the map’s edges, and don’t turn the page', () => {
  renderMap();
  const pressArrow = (direction: string) =>
    fireEvent.keyDown(document.activeElement ?? document.body, { key: `Arrow${direction}` });
  getModelButton('Linear').focus();
  for (const [direction, name] of [
    ['Down', 'Sequential'],
    ['Down', 'Reads'],
    ['Right', 'Writes'],
    ['Right', 'Writes'],
    ['Up', 'Sequential'],
  ] as const) {
    // `fireEvent` returns false if the handler called `preventDefault`.
    expect(pressArrow(direction)).toBe(false);
    expect(document.activeElement).toBe(getModelButton(name));
  }
});

test('the map renders on the server without a style attribute, which the content security policy would block', () =>
  expect(renderToString(<ModelMap block={block} />)).not.toMatch(/\sstyle=/));
