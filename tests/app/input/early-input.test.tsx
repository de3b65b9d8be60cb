import { cleanup, screen } from '@testing-library/preact';
import { hydrate, render } from 'preact';
import { renderToStringAsync } from 'preact-render-to-string';
import { expect, onTestFinished, test } from 'vitest';
import { mountAndReplayInput } from '#app/input/early-input.ts';
import { ServicesContext } from '#device/services/services.ts';
import { outageScreen } from '#view/screens/outages/outage-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { press } from '#tests/support/press.ts';

const NEXT = /^(Look around|Next)$/;
const getStepLabel = () => screen.getByRole('img', { name: /^Step \d+ of/ }).getAttribute('aria-label');

test('an early tap on a prerendered first step doesn’t abandon the step that the learner had reached', async () => {
  const services = fakeServices(createPinnedContent());
  const params = { id: 'gitlab-2017' };
  history.replaceState(null, '', `/outages/${params.id}/#lesson`);
  await renderScreen(outageScreen, params, services);
  await press('Back');
  const savedStepLabel = getStepLabel();
  cleanup();

  const data = (await outageScreen.load(params, services.content))!;
  const page = (
    <ServicesContext.Provider value={services}>
      <outageScreen.View {...{ data, params }} />
    </ServicesContext.Provider>
  );
  const root = document.body.appendChild(document.createElement('div'));
  onTestFinished(() => {
    render(null, root);
    root.remove();
    delete document.documentElement.dataset['started'];
  });
  root.innerHTML = await renderToStringAsync(page);
  // This is how `public/boot.js` records a tap.
  screen.getByRole('button', { name: NEXT }).setAttribute('aria-busy', 'true');
  await mountAndReplayInput(root, () => hydrate(page, root));
  expect(getStepLabel()).toBe(savedStepLabel);
});
