/**
 * Repeatedly kills the browser at random moments, reusing the same profile. After each kill, the app must start again,
 * everything that the screen showed as saved must still be there, and the rows must agree with the log.
 *
 * There are 10 kills by default, and 30 in a full sweep. For more, set an environment variable such as KILLS=300, which
 * also uses more profiles.
 */
import type { Page } from '@playwright/test';
import { createRandom } from '#base/random.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { expect, waitForAppStart, test } from '#tests/e2e/support/app-test.ts';
import { nextVersion, thisVersion } from '#tests/e2e/support/builds.ts';
import { startKillableBrowser } from '#tests/e2e/support/killable-browser.ts';
import { runningScript, serveReplaceable } from '#tests/e2e/support/replaceable-site.ts';
import { dumpDatabase, type DatabaseDump } from '#tests/e2e/support/database.ts';
import { expectRowsMatchLog } from '#tests/e2e/support/rows-match-log.ts';
import { restoreStudiedWeeks, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import { killTestActivities, type KillTestActivity, type ActivityContext } from './killed/activities.ts';
import { watchElementText } from './killed/random-input.ts';

const TOTAL_KILLS = Number(process.env['KILLS'] ?? chooseSweepSize(10, 30));
/** With many more kills than this in one profile, the learner would run out of sections to read. */
const KILLS_PER_PROFILE = Math.min(TOTAL_KILLS, 15);
const seeds = Array.from({ length: Math.ceil(TOTAL_KILLS / KILLS_PER_PROFILE) }, (_, index) => index + 1);

/**
 * Returns the answers that this device saved twice. A grade contains a digest of the card's memory state, which changes
 * with every grade, so two grades with the same digest are the same answer.
 */
function findDuplicateAnswers({ events, head }: DatabaseDump): readonly string[] {
  const localEvents = events.filter(isKnownEvent).filter(({ device }) => device === head.device);
  const undoneIds = new Set(localEvents.flatMap((event) => (event.kind === 'gradeUndone' ? [event.target] : [])));
  const answerKeys = localEvents.filter(({ id }) => !undoneIds.has(id)).flatMap(getAnswerKeys);
  const seenKeys = new Set<string>();
  // Adding a key that's already in the set leaves its size unchanged.
  return answerKeys.filter((key) => seenKeys.size === seenKeys.add(key).size);
}

function getAnswerKeys(event: ProgressEvent): readonly string[] {
  if (event.kind === 'cardGraded') return [`${event.card} ${event.memoryBefore}`];
  return event.kind === 'checkAnswered' ? [`${event.attempt} ${event.item}`] : [];
}

/** Long enough for the screen to show that something is saved. */
const SAVED_MESSAGE_TIMEOUT_MS = 10_000;

/**
 * Runs the activity until it's time to kill the browser, and returns the messages that showed something as saved. Half
 * of the kills come at a random time. The rest come the moment the screen says that something is saved, because that's
 * when it might not be on disk yet.
 */
async function runUntilKill(
  activity: KillTestActivity,
  context: Omit<ActivityContext, 'onSavedMessage'>,
): Promise<readonly string[]> {
  const shouldKillOnSave = context.random() < 0.5;
  const timeoutMs = shouldKillOnSave ? SAVED_MESSAGE_TIMEOUT_MS : context.random() * activity.maxDurationMs;
  const savedMessages: string[] = [];
  let stopWaiting = (): void => {};
  const onSavedMessage = (message: string) => {
    savedMessages.push(message);
    if (shouldKillOnSave) stopWaiting();
  };
  await activity.begin?.(context.page);
  if (activity.savedIndicator) await watchElementText(context.page, activity.savedIndicator, onSavedMessage);
  await new Promise<void>((resolve, reject) => {
    stopWaiting = resolve;
    setTimeout(resolve, timeoutMs);
    // The kill makes the activity reject, but this promise has settled by then, so that has no effect.
    activity.perform({ ...context, onSavedMessage }).catch(reject);
  });
  return savedMessages;
}

// Tracing every page would take longer than the kills.
test.use({ trace: 'off' });

for (const seed of seeds) {
  test(`after ${KILLS_PER_PROFILE} kills, everything that was shown as saved is still there (seed ${seed})`, async () => {
    test.skip(process.platform === 'win32', 'there are no process groups to kill');
    test.setTimeout(120_000 + KILLS_PER_PROFILE * 120_000);
    const random = createRandom(seed);
    const folder = await createProfileFolder();
    const site = await serveReplaceable(thisVersion);
    let publishedBuild = thisVersion;
    const publishUpdate = async () => {
      publishedBuild = publishedBuild === thisVersion ? nextVersion : thisVersion;
      await site.replace(publishedBuild);
      return publishedBuild;
    };
    let browser = await startKillableBrowser(folder);
    const openPage = async (path: string, day: number): Promise<Page> => {
      // Each kill happens on a new day, so that the remaining cards are due again.
      await browser.context.clock.setFixedTime(new Date(studiedMorning.getTime() + day * 86_400_000));
      const page = await browser.context.newPage();
      await page.goto(site.url + path);
      await waitForAppStart(page);
      return page;
    };
    const losses: string[] = [];
    try {
      const setupPage = await browser.context.newPage();
      await restoreStudiedWeeks(setupPage, site.url);
      let before = await dumpDatabase(setupPage);
      for (let kill = 1; kill <= KILLS_PER_PROFILE; kill++) {
        const activity = killTestActivities[kill % killTestActivities.length] as KillTestActivity;
        const path = activity.path(before);
        const savedMessages = await runUntilKill(activity, { page: await openPage(path, kill), random, publishUpdate });
        await browser.kill();

        browser = await startKillableBrowser(folder);
        const reopenedPage = await openPage(path, kill);
        const after = await dumpDatabase(reopenedPage);
        expectRowsMatchLog(after);
        expect(findDuplicateAnswers(after)).toEqual([]);
        const runningScriptUrl = (await runningScript(reopenedPage).getAttribute('href')) ?? '';
        const loss = activity.describeLoss({ savedMessages, before, after, runningScriptUrl });
        if (loss !== '') losses.push(`kill ${kill}, while ${activity.name}: ${loss}`);
        before = after;
      }
      expect(losses).toEqual([]);
    } finally {
      await browser.kill();
      await site.close();
      await removeProfiles(folder);
    }
  });
}
