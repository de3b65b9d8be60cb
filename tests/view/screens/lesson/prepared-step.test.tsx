import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { getFixtureAsk, convertToSteps, stepsFixture } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

test('a step’s game is set up once, while the learner is still on the previous step', async () => {
  const content = fixtureContent(convertToSteps);
  const section = (await content.module('9.1'))!.sections[0]!;
  const steps = section.steps;
  const gameStepIndex = steps.findIndex(({ ask }) => ask?.kind === 'move');
  // Setting up a game loads its protocol, so count the loads.
  const protocolLoaderSpy = vi.spyOn(protocolCatalog, getFixtureAsk(stepsFixture(), 'move').system.protocol);

  // Open the step before the game.
  history.replaceState(null, '', `/learn/9.1/two-harbours/#${steps[gameStepIndex - 1]!.id}`);
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, fakeServices(content));
  await waitFor(() => expect(protocolLoaderSpy).toHaveResolved());

  fireEvent.click(screen.getByRole('button', { name: `Go to step ${gameStepIndex + 1}` }));
  await screen.findByRole('group', { name: 'Possible moves' });
  expect(protocolLoaderSpy).toHaveBeenCalledOnce();
});
