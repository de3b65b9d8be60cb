/** The formula renderer isn't part of the install, so this saves it for offline use once any card has a formula. */
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** Checks the cards now and whenever they change, and tries again after a failed download. */
export function keepFormulasOffline(progress: ProgressStore): void {
  if (!('serviceWorker' in navigator)) return;
  let isSaved = false;
  const saveIfNeeded = async (): Promise<void> => {
    // Only a service worker can cache the files, and a browser may not retry an import that failed offline.
    if (isSaved || !navigator.serviceWorker.controller || !navigator.onLine) return;
    isSaved = (await hasFormulaCard(progress)) && (await cacheRenderer());
  };
  const check = (): void => whenIdle(() => void saveIfNeeded().catch(console.warn));
  progress.subscribe((kinds) => kinds.has('ownCard') && check());
  onWindowEvents({ online: check });
  navigator.serviceWorker.addEventListener('controllerchange', check);
  check();
}

/** Downloads the renderer if a card needs it, and resolves with whether every card can be shown offline. */
export async function prepareFormulasForOffline(progress: ProgressStore): Promise<boolean> {
  try {
    return !(await hasFormulaCard(progress)) || (await cacheRenderer());
  } catch {
    return false;
  }
}

async function hasFormulaCard(progress: ProgressStore): Promise<boolean> {
  const writings = await progress.rows('ownCard');
  // The Markdown parser only loads if a card has a dollar sign.
  const candidates = (writings.ok ? writings.value : [])
    .filter((writing) => writing.versions.some(({ text }) => text.includes('$')) && hasWritingContent(writing))
    .map(writingToCardText)
    .filter(({ markup }) => markup === 'markdown');
  if (candidates.length === 0) return false;
  const { hasFormula } = await import('#content/own-cards/card-formulas.ts');
  return candidates.some(hasFormula);
}

/** Resolves with whether the renderer and its font are cached. Rejects if they can't be downloaded. */
async function cacheRenderer(): Promise<boolean> {
  const { rendererFileUrls } = await import('./formulas.ts');
  // The service worker caches whatever is requested through it, but the import may have run before it was installed.
  await Promise.all(rendererFileUrls.map((url) => fetch(url)));
  const cachedFiles = await Promise.all(rendererFileUrls.map((url) => caches.match(url)));
  return cachedFiles.every((file) => file !== undefined);
}
