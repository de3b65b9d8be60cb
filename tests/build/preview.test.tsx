// @vitest-environment happy-dom
import { cleanup, render, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { createPrerenderServices } from '#view/app/prerender-services.ts';
import { getActionAuthoring } from '#authoring/actions.ts';
import { listPreviews } from '#build/preview/list-previews.tsx';
import { ServicesContext } from '#device/services/services.ts';
import { convertToSteps, getFixtureStep, stepsFixture } from '#tests/authoring/steps-fixture.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

afterEach(cleanup);

const { services } = createPrerenderServices(fixtureContent(convertToSteps));
const previews = (await listPreviews(services, '')).filter(({ kind }) => kind === 'Steps');

test.each(stepsFixture().section.steps ?? [])('the authors’ page shows the step $id in each state', async (step) => {
  const load = vi.spyOn(services.progress, 'rows').mockClear();
  const states = previews.find(({ id }) => id === `two-harbours/${step.id}`)?.states() ?? [];
  render(<ServicesContext.Provider value={services}>{states.map(([, view]) => view)}</ServicesContext.Provider>);
  const verdicts = () =>
    [...document.querySelectorAll<HTMLElement>('[data-verdict]')].map((it) => it.dataset['verdict']);
  const wrong = (step.ask && getActionAuthoring(step.ask).wrongAnswers?.(step.ask)) ?? [];
  await waitFor(() => expect(verdicts()).toEqual(step.why ? ['true', ...wrong.map(() => 'false')] : []));
  expect(await screen.findAllByText(step.ask?.prompt ?? /needs/)).toHaveLength(states.length);
  // The states would otherwise all turn into the one that has kept its visit last.
  if (step.why) expect(load).not.toHaveBeenCalled();
});

test('the authors’ page says what is wrong with a picture', async () => {
  const broken = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureStep(fixture, 'how-deep').picture = {
      meaning: 'A log.',
      logs: [{ at: [10, 200], cells: [{ text: '1' }] }],
    };
  });
  const { services: own } = createPrerenderServices(broken);
  const states = (await listPreviews(own, '')).find(({ id }) => id === 'two-harbours/how-deep')?.states() ?? [];
  render(<ServicesContext.Provider value={own}>{states.map(([, view]) => view)}</ServicesContext.Provider>);
  expect(screen.getByRole('alert').textContent).toContain('the log “1” leaves the picture');
});
