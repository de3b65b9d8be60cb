import './styles.ts';
import { hydrate, render } from 'preact';
import { contentFiles } from 'virtual:content';
import { App } from './app.tsx';
import { mountAndReplayInput } from './input/early-input.ts';
import { installInputHandlers } from './input/input-handlers.ts';
import { openPage } from './page.ts';
import { currentPath } from './navigation/router.ts';
import { createServices } from './services/create-services.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { createHttpContentService } from '#device/services/content/http-content.ts';
import { chooseStorageNames } from '#device/services/browser/choose-storage-names.ts';
import { isDeletionUnfinished, watchForDeletion } from '#device/services/browser/deletion-marker.ts';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import { skipUpdateNotes } from '#device/services/browser/skip-update-notes.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { loadPageStyles } from '#view/ui/styles/stylesheets.ts';
import { applySettings } from './shell/apply-settings.ts';
import { trackReturningLearner } from './services/returning-learner.ts';
import { supportPageTranslation } from './shell/translated-text.ts';

/** Starts the app at the current URL, either by hydrating a prerendered page or by rendering into the empty shell. */
export async function startApp(): Promise<void> {
  const root = document.getElementById('app');
  if (root === null) throw new Error('index.html has no element #app');
  const basePath = import.meta.env.BASE_URL;
  const content = createHttpContentService({ files: contentFiles, base: basePath, fetch: (url) => fetch(url) });
  await chooseStorageNames(basePath, document.documentElement.dataset['course'] ?? '', content);
  watchForDeletion(restartAtToday);
  const { services, navigation, update } = createServices(content);
  if (isDeletionUnfinished()) {
    // If this fails, the app still starts, and the deletion is resumed later.
    await import('#device/services/deletion/delete-all-data.ts')
      .then(({ finishInterruptedDeletion }) => finishInterruptedDeletion(services))
      .catch(console.warn);
    // The first paint may have shown data that's now gone.
    if (!isDeletionUnfinished()) return location.reload();
  }
  // `applySettings` opens the database, which is slow. On a first visit it's deferred, because downloading the database
  // code would compete with the page's own.
  //
  // `skipUpdateNotes` can't wait for the idle tasks, because by then a restore or a sync may have made a new visitor
  // look like a returning learner.
  const isReturning = readFirstPaint().isReturning === true;
  if (isReturning) applySettings(services);
  else skipUpdateNotes();
  const pagePromise = openPage(currentPath(), services.content);
  // A new visitor can answer the front page's question without the full stylesheet, but what follows the answer needs
  // it. So we still wait if a button was already tapped (`aria-busy`) or the page was translated (which adds `<font>`
  // elements).
  const canStartWithoutStyles =
    !isReturning && root.matches('[data-path="/"]') && !root.querySelector('[aria-busy], font');
  const stylesPromise = loadPageStyles(currentPath());
  let [firstPage] = await Promise.all([pagePromise, !canStartWithoutStyles && stylesPromise]);
  // Tapping a link in Today's cached HTML changes the URL (see `public/boot.js`). If so, open that page instead.
  if (firstPage.path !== currentPath()) {
    [firstPage] = await Promise.all([openPage(currentPath(), services.content), loadPageStyles(currentPath())]);
  }
  const app = <App services={services} navigation={navigation} firstPage={firstPage} />;
  await mountAndReplayInput(root, () => {
    // A prerendered page records its path, but the shell, which is served for any URL, doesn't. A page that the browser
    // has already translated can't be hydrated, because it no longer has the nodes that Preact expects.
    if (root.dataset['path'] === firstPage.path && !root.querySelector('font')) hydrate(app, root);
    else {
      root.replaceChildren();
      render(app, root);
    }
  });
  installInputHandlers();
  supportPageTranslation(root);
  expandDetailsForPrint();
  if (!isReturning) applySettings(services);
  trackReturningLearner(services);
  void moveJournalToLog(services);
  // The browser counts as idle while it waits for the database, so without a delay, the idle tasks would hold up the
  // first card.
  const startBackgroundWork = (): void => {
    whenIdle(async () =>
      (await import('./background/idle-tasks.ts')).startIdleTasks(services, navigation.updates.isLearnerBusy),
    );
    update.register();
  };
  setTimeout(startBackgroundWork, isReturning ? IDLE_TASKS_DELAY_MS : 0);
}

const IDLE_TASKS_DELAY_MS = 1_000;

/** Discards everything that this tab remembers. A reload wouldn't, because it keeps the URL and its history entry. */
function restartAtToday(): void {
  clearWebStorage('sessionStorage');
  location.replace(import.meta.env.BASE_URL);
}

/** Opens every closed `<details>` element while the page is printed, because it can't be expanded on paper. */
function expandDetailsForPrint(): void {
  addEventListener('beforeprint', () => {
    for (const details of document.querySelectorAll<HTMLDetailsElement>('details:not([open])')) {
      details.open = true;
      addEventListener('afterprint', () => (details.open = false), { once: true });
    }
  });
}
