/** Asks the browser not to delete the storage as soon as the log has anything in it, however that came there. */
import { effect, signal } from '@preact/signals';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import type { Services } from '#device/services/services.ts';

type Needed = Pick<Services, 'progress' | 'device' | 'clock'>;

/** No page can tell whether its browser shows a prompt, but a person takes longer than this to answer one. */
const SILENT_ANSWER_MS = 1000;
/** Somebody who has declined or ignored the prompt is left alone for this long. The settings have a button for it. */
const PROMPT_GAP_MS = 30 * DAY_MS;

/**
 * A browser that decides silently may agree once the app is installed or has been used more, so we ask again at each
 * start, after an install and on each further day. While `isHeld` says that the learner is in the middle of something,
 * the request waits.
 */
export function schedulePersistenceRequests(services: Needed, isHeld: () => boolean): void {
  const { progress, clock } = services;
  const isDue = signal(true);
  let askedAt = Number.NEGATIVE_INFINITY;
  const consider = (): void => {
    if (Math.abs(clock.now().at - askedAt) >= DAY_MS) isDue.value = true;
  };

  const askIfDue = async (): Promise<void> => {
    // A prompt in a hidden tab would go unseen.
    if (!isDue.value || isHeld() || document.hidden) return;
    isDue.value = false;
    const log = await progress.summary();
    if (!log.ok || log.value.events === 0 || Math.abs(clock.now().at - askedAt) < DAY_MS) return;
    askedAt = clock.now().at;
    await askWithoutNagging(services);
  };
  const askSoon = (): void => {
    if (isDue.value && !isHeld()) whenIdle(() => void askIfDue().catch(console.warn));
  };

  effect(askSoon);
  progress.subscribe(consider);
  document.addEventListener('visibilitychange', () => {
    consider();
    askSoon();
  });
  addEventListener('appinstalled', () => {
    askedAt = Number.NEGATIVE_INFINITY;
    consider();
  });
}

async function askWithoutNagging({ device, clock }: Needed): Promise<void> {
  if ((await device.storage()).isPersisted) return;
  const prompted = readWebStorage('localStorage', 'protectionPrompted');
  if (prompted !== null && Math.abs(clock.now().at - Number(prompted)) < PROMPT_GAP_MS) return;
  // This is noted first, because a prompt that is ignored never answers.
  writeWebStorage('localStorage', 'protectionPrompted', String(clock.now().at));
  const startedMs = performance.now();
  isPersistenceGranted.value = await device.persist();
  if (performance.now() - startedMs < SILENT_ANSWER_MS) writeWebStorage('localStorage', 'protectionPrompted', null);
}
