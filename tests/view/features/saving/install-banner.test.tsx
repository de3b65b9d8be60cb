import { signal } from '@preact/signals';
import { cleanup, fireEvent, screen } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { InstallBanner } from '#view/features/saving/install-banner.tsx';
import { InstallSteps } from '#view/features/saving/install-steps.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';

test.each([
  ['prompt', [true, false, false, false]],
  ['ios', [true, false, true, false]],
  ['safari', [true, false, true, false]],
] as const)(
  'a dismissed banner comes back at most once, to warn about losing new progress (%s)',
  (install, expectedVisibility) => {
    localStorage.clear();
    const services = fakeServices();
    // Visit twice without progress and then twice with it, dismissing the banner whenever it appears.
    const visibility = [false, false, true, true].map((hasProgress) => {
      renderWithServices(
        { ...services, device: { ...services.device, install: signal(install) } },
        <InstallBanner hasProgress={hasProgress} />,
      );
      const dismissButton = screen.queryByRole('button', { name: 'Dismiss the offer' });
      if (dismissButton) fireEvent.click(dismissButton);
      cleanup();
      return dismissButton !== null;
    });
    expect(visibility).toEqual(expectedVisibility);
  },
);

test.each([
  ['http://localhost:4173', true],
  ['https://quorum.example', false],
])('the install steps only point to the README on localhost: %s', (origin, isShown) => {
  const originSpy = vi.spyOn(location, 'origin', 'get').mockReturnValue(origin);
  const services = fakeServices();
  renderWithServices(
    { ...services, device: { ...services.device, install: signal('prompt' as const) } },
    <InstallSteps hasProgress={false} />,
  );
  originSpy.mockRestore();
  screen.getByRole('button', { name: 'Install' });
  expect(screen.queryByText(/“Put it on your phone”/) !== null).toBe(isShown);
});
