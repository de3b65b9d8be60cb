import { cleanup, render, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { createPrerenderServices } from '#app/services/prerender-services.ts';
import { getActionAuthoring } from '#authoring/actions.ts';
import { listPreviews } from '#build/preview/list-previews.tsx';
import { ServicesContext } from '#device/services/services.ts';
import { convertToSteps, getFixtureStep, stepsFixture } from '#tests/authoring/steps-fixture.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

afterEach(cleanup);

const { services } = createPrerenderServices(fixtureContent(convertToSteps));
const previews = (await listPreviews(services, '')).filter(({ kind }) => kind === 'Steps');

test.each(stepsFixture().section.steps ?? [])('the preview page shows the step $id in each state', async (step) => {
  const rowsSpy = vi.spyOn(services.progress, 'rows').mockClear();
  const states = previews.find(({ id }) => id === `two-harbours/${step.id}`)?.states() ?? [];
  render(<ServicesContext.Provider value={services}>{states.map(([, view]) => view)}</ServicesContext.Provider>);
  const readVerdicts = () =>
    [...document.querySelectorAll<HTMLElement>('[data-verdict]')].map((element) => element.dataset['verdict']);
  const wrongAnswers = (step.ask && getActionAuthoring(step.ask).wrongAnswers?.(step.ask)) ?? [];
  await waitFor(() => expect(readVerdicts()).toEqual(step.why ? ['true', ...wrongAnswers.map(() => 'false')] : []));
  expect(await screen.findAllByText(step.ask?.prompt ?? /needs/)).toHaveLength(states.length);
  // If the previews loaded saved progress, they'd all show whichever state saved its visit last.
  if (step.why) expect(rowsSpy).not.toHaveBeenCalled();
});

test('the preview page reports problems with a diagram', async () => {
  const brokenContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureStep(fixture, 'how-deep').picture = {
      meaning: 'A log.',
      logs: [{ at: [10, 200], cells: [{ text: '1' }] }],
    };
  });
  const { services: brokenServices } = createPrerenderServices(brokenContent);
  const states =
    (await listPreviews(brokenServices, '')).find(({ id }) => id === 'two-harbours/how-deep')?.states() ?? [];
  render(<ServicesContext.Provider value={brokenServices}>{states.map(([, view]) => view)}</ServicesContext.Provider>);
  expect(screen.getByRole('alert').textContent).toContain('the log “1” leaves the picture');
});

test.each(['Questions', 'Cases'])('the preview page shows one of the %s open, right and wrong', async (kind) => {
  const { services: courseServices } = createPrerenderServices(createPinnedContent());
  const states = (await listPreviews(courseServices, '')).find((preview) => preview.kind === kind)?.states() ?? [];
  render(<ServicesContext.Provider value={courseServices}>{states.map(([, view]) => view)}</ServicesContext.Provider>);
  const readVerdicts = () =>
    [...document.querySelectorAll('article')].map(
      (state) => state.querySelector<HTMLElement>('div[data-right]')?.dataset['right'],
    );
  await waitFor(() => expect(readVerdicts()).toEqual([undefined, 'true', 'false']));
});
