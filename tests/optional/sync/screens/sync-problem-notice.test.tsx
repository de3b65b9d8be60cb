import { beforeEach, expect, test } from 'vitest';
import { writeWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';
import type { SyncStatus } from '#optional/sync/services/sync-service.ts';
import { renderUpcomingDays } from '#view/screens/today/render-upcoming-days.tsx';
import { ReturningView } from '#view/screens/today/returning.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { appendTestEvents } from '#tests/support/studying.ts';

const MESSAGE = 'Sync needs your attention.';

let services: Services;
beforeEach(async () => {
  const baseServices = fakeServices();
  await appendTestEvents(baseServices, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  const status: SyncStatus = { failed: { problem: { kind: 'wrong-key' }, at: 0 } };
  writeWebStorage('localStorage', 'syncStatus', JSON.stringify(status));
  const { sync, optional } = baseServices;
  services = {
    ...baseServices,
    sync: { ...sync, isOn: () => true },
    // Preloads are cached by their function, so a new function stops one test from benefiting from another's preload.
    optional: { ...optional, loadSyncProblemNotice: () => optional.loadSyncProblemNotice() },
  };
});

test('a sync problem is part of the day’s first render, so that nothing shifts', async () => {
  const track = await services.content.track();
  // `onVisitor` is called in a layout effect, so it sees each render's result.
  const firstText = await new Promise((resolve) => {
    const onVisitor = (visitor: string) => visitor === 'returning' && resolve(document.body.textContent);
    renderWithServices(services, <ReturningView track={track} onVisitor={onVisitor} onDayStatus={() => {}} />);
  });
  expect(firstText).toContain(MESSAGE);
});

test('a sync problem is part of the remembered days, even if Today hasn’t been opened', async () => {
  const days: string[] = [];
  for await (const [, { steps }] of renderUpcomingDays(services, services.clock.now())) days.push(steps);
  expect(days[0]).toContain(MESSAGE);
});
