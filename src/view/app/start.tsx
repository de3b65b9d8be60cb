import './styles.ts';
import { hydrate, render } from 'preact';
import { App } from './app.tsx';
import { mountAndReplayInput } from './early-input.ts';
import { openPage } from './page.ts';
import { currentPath } from './router.ts';
import { createServices } from './create-services.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { chooseStorageNames } from '#device/services/device/storage-names.ts';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import { skipUpdateNotes } from '#device/services/device/skip-update-notes.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import { loadPageStyles } from '#view/ui/styles/stylesheets.ts';
import { applySettings } from './apply-settings.ts';
import { trackReturningLearner } from './returning-learner.ts';
import { supportPageTranslation } from './translated-text.ts';

/** Starts the app at the current address: takes over a prerendered page, or fills the empty shell. */
export async function startApp(): Promise<void> {
  const root = document.getElementById('app');
  if (root === null) throw new Error('index.html has no element #app');
  const base = import.meta.env.BASE_URL;
  await chooseStorageNames(base);
  const { services, navigation, update } = createServices();
  // This opens the database, which takes a while. On a first visit, its code would compete with the page's own.
  const isReturning = readFirstPaint().isReturning === true;
  if (isReturning) applySettings(services);
  // This can't wait for the chores, because by then a restore or a sync may have made the learner a returning one.
  else skipUpdateNotes();
  const opening = openPage(currentPath(), services.content);
  // The first question can be answered without the whole stylesheet, but what follows the answer cannot be shown.
  const isFirstQuestion = !isReturning && root.matches('[data-path="/"]') && !root.querySelector('[aria-busy], font');
  const styles = loadPageStyles(currentPath());
  let [first] = await Promise.all([opening, !isFirstQuestion && styles]);
  // A tap on a remembered step changes the address (`public/boot.js`), and Today need not be started then.
  if (first.path !== currentPath()) {
    [first] = await Promise.all([openPage(currentPath(), services.content), loadPageStyles(currentPath())]);
  }
  const app = <App services={services} navigation={navigation} first={first} />;
  await mountAndReplayInput(root, () => {
    // A prerendered page says which path it is for. The shell, which is served for any address, does not. A page
    // that the browser has translated already no longer has the nodes that Preact expects.
    if (root.dataset['path'] === first.path && !root.querySelector('font')) hydrate(app, root);
    else {
      root.replaceChildren();
      render(app, root);
    }
  });
  supportPageTranslation(root);
  unfoldForPrint();
  if (!isReturning) applySettings(services);
  trackReturningLearner(services);
  void moveJournalToLog(services);
  // The browser counts as idle while it waits for the database, so the chores would get in the way of the first card.
  const goOn = (): void => {
    whenIdle(async () => (await import('./idle-tasks.ts')).startIdleTasks(services, navigation.updates.isHeld));
    update.register();
  };
  setTimeout(goOn, isReturning ? CHORES_AFTER_MS : 0);
}

const CHORES_AFTER_MS = 1_000;

/** Opens everything that is folded while the page is printed, because nobody can unfold it on paper. */
function unfoldForPrint(): void {
  addEventListener('beforeprint', () => {
    for (const folded of document.querySelectorAll<HTMLDetailsElement>('details:not([open])')) {
      folded.open = true;
      addEventListener('afterprint', () => (folded.open = false), { once: true });
    }
  });
}
