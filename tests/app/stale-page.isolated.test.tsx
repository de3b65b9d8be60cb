/** Tests a page whose data another tab has deleted, in the time before it's unloaded. */
import 'fake-indexeddb/auto';
import { expect, test, vi } from 'vitest';
import { createServices } from '#app/services/create-services.ts';
import { watchForDeletion } from '#device/services/browser/deletion-marker.ts';
import { createDraft } from '#device/services/browser/drafts.ts';
import { saveFirstPaint } from '#device/services/browser/first-paint.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';

function setMarkerInAnotherTab(marker: string): void {
  localStorage.setItem('quorum.deletion', marker);
  dispatchEvent(new Event('storage'));
}

test('a page stores nothing once a deletion has started elsewhere, and restarts when it has ended', async () => {
  const restart = vi.fn<() => void>();
  watchForDeletion(restart);
  const { services } = createServices(fixtureContent());
  setMarkerInAnotherTab('running one');

  await createWriteQueue(services, () => {}).write([{ kind: 'conceptKept', concept: 'lease' }]);
  await services.images.add([{ id: 'a'.repeat(32), type: 'image/png', bytes: new Uint8Array(3) }]);
  createDraft('card').save('A private question');
  openVisitRecord(services.navigation, 'review', null).save({ card: 'own.private.front' });
  saveFirstPaint({ isReturning: true });
  expect(await unwrapValue(services.progress.events())).toEqual([]);
  expect(await unwrapValue(services.images.sizes())).toEqual(new Map());
  expect(Object.keys(localStorage)).toEqual(['quorum.deletion']);
  expect(restart).not.toHaveBeenCalled();

  setMarkerInAnotherTab('two');
  expect(restart).toHaveBeenCalledOnce();
});
