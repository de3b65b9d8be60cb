/** Requests persistent storage as soon as the log contains any events, however they got there. */
import { effect, signal } from '@preact/signals';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import type { Services } from '#device/services/services.ts';

type Dependencies = Pick<Services, 'progress' | 'device' | 'clock'>;

/** A page can't tell whether the browser showed a prompt, but a person would take longer than this to answer one. */
const MAX_SILENT_DECISION_MS = 1000;
/** How long to wait before asking again after a declined or ignored prompt. Settings also has a button to ask. */
const PROMPT_COOLDOWN_MS = 30 * DAY_MS;

/**
 * Asks the browser not to evict the app's storage. A browser that decides without prompting may agree once the app is
 * installed or has been used more, so we ask again at every startup, after an install, and once a day. The request is
 * deferred while `isHeld` reports that the learner is in the middle of an activity.
 */
export function schedulePersistenceRequests(services: Dependencies, isHeld: () => boolean): void {
  const { progress, clock } = services;
  const isDue = signal(true);
  let lastRequestAt = Number.NEGATIVE_INFINITY;
  const markDueIfDayHasPassed = (): void => {
    // `Math.abs` allows for a clock that has been set back.
    if (Math.abs(clock.now().at - lastRequestAt) >= DAY_MS) isDue.value = true;
  };

  const requestIfDue = async (): Promise<void> => {
    // A prompt in a hidden tab would go unseen.
    if (!isDue.value || isHeld() || document.hidden) return;
    isDue.value = false;
    const summary = await progress.summary();
    if (!summary.ok || summary.value.events === 0 || Math.abs(clock.now().at - lastRequestAt) < DAY_MS) return;
    lastRequestAt = clock.now().at;
    await requestPersistence(services);
  };
  const scheduleRequest = (): void => {
    if (isDue.value && !isHeld()) whenIdle(() => void requestIfDue().catch(console.warn));
  };

  // The effect runs again whenever `isDue` changes or, while a request is due, an activity starts or ends.
  effect(scheduleRequest);
  progress.subscribe(markDueIfDayHasPassed);
  document.addEventListener('visibilitychange', () => {
    markDueIfDayHasPassed();
    scheduleRequest();
  });
  addEventListener('appinstalled', () => {
    lastRequestAt = Number.NEGATIVE_INFINITY;
    markDueIfDayHasPassed();
  });
}

/** Requests persistent storage, unless it's already granted or the learner was prompted recently. */
async function requestPersistence({ device, clock }: Dependencies): Promise<void> {
  if ((await device.storage()).isPersisted) return;
  const lastPromptedAt = readWebStorage('localStorage', 'protectionPrompted');
  if (lastPromptedAt !== null && Math.abs(clock.now().at - Number(lastPromptedAt)) < PROMPT_COOLDOWN_MS) return;
  // Record the prompt first, because the promise never resolves if the learner ignores it.
  writeWebStorage('localStorage', 'protectionPrompted', String(clock.now().at));
  const startedMs = performance.now();
  isPersistenceGranted.value = await device.persist();
  // A quick answer means that there was no prompt, so the cooldown doesn't apply.
  if (performance.now() - startedMs < MAX_SILENT_DECISION_MS) {
    writeWebStorage('localStorage', 'protectionPrompted', null);
  }
}
