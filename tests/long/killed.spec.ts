/**
 * Kills the browser at random moments, again and again with the same profile. Each time, the app must start again,
 * everything that the screen had shown as saved must be there, and the log and the rows must agree. There are usually
 * 10 kills, and 30 in a whole sweep. `KILLS=300` in the environment asks for more, with more profiles.
 */
import type { Page } from '@playwright/test';
import { createRandom } from '#base/random.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { expect, started, test } from '../e2e/support/app-test.ts';
import { nextVersion, thisVersion } from '../e2e/support/builds.ts';
import { startKillableBrowser } from '../e2e/support/killable-browser.ts';
import { runningScript, serveReplaceable } from '../e2e/support/replaceable-site.ts';
import { dumpDatabase, type DatabaseDump } from '#tests/e2e/support/database.ts';
import { restoreStudiedWeeks, studiedMorning } from '../e2e/support/studied-weeks.ts';
import { killTestActivities, type KillTestActivity, type ActivityContext } from './killed/activities.ts';
import { watchElementText } from './killed/random-input.ts';

const ALL_KILLS = Number(process.env['KILLS'] ?? chooseSweepSize(10, 30));
/** Kills for each profile. With many more, the learner would run out of sections to read. */
const KILLS = Math.min(ALL_KILLS, 15);
const seeds = Array.from({ length: Math.ceil(ALL_KILLS / KILLS) }, (_, index) => index + 1);

/** The stored rows must be the ones that a replay of the log gives, and the counts must match the log. */
function expectAgreement({ events, rows, head }: DatabaseDump): void {
  const kept = rows.map(({ subject, row }) => [subject, row] as const);
  expect(Object.fromEntries(kept)).toEqual(Object.fromEntries(replayLog(events, fsrs)));
  expect(head.events).toBe(events.length);
  for (const { device, seq } of events) if (device === head.device) expect(seq).toBeLessThan(head.nextSeq);
}

/**
 * Answers that this device saved twice. A grade contains a digest of the card's memory, which changes with each grade,
 * so the same digest means the same answer.
 */
function writtenTwice({ events, head }: DatabaseDump): readonly string[] {
  const own = events.filter(isKnownEvent).filter(({ device }) => device === head.device);
  const undone = new Set(own.flatMap((event) => (event.kind === 'gradeUndone' ? [event.target] : [])));
  const answers = own.filter(({ id }) => !undone.has(id)).flatMap(answerOf);
  const seen = new Set<string>();
  return answers.filter((answer) => seen.size === seen.add(answer).size);
}

function answerOf(event: ProgressEvent): readonly string[] {
  if (event.kind === 'cardGraded') return [`${event.card} ${event.memoryBefore}`];
  return event.kind === 'checkAnswered' ? [`${event.attempt} ${event.item}`] : [];
}

/** Long enough for the screen to show that something is saved. */
const UNTIL_SHOWN_MS = 10_000;

/**
 * Continues the activity until it is time to kill the browser, and returns what the screen has shown as saved. Half of
 * the kills come at a random time. The others come at the moment when the screen says that something is saved, because
 * that is when it might not be on the disk yet.
 */
async function goOn(activity: KillTestActivity, sitting: Omit<ActivityContext, 'onShown'>): Promise<readonly string[]> {
  const isWhenShown = sitting.random() < 0.5;
  const ms = isWhenShown ? UNTIL_SHOWN_MS : sitting.random() * activity.maxDurationMs;
  const shown: string[] = [];
  let isTime = (): void => {};
  const onShown = (words: string) => {
    shown.push(words);
    if (isWhenShown) isTime();
  };
  await activity.begin?.(sitting.page);
  if (activity.savedIndicator) await watchElementText(sitting.page, activity.savedIndicator, onShown);
  await new Promise<void>((resolve, reject) => {
    isTime = resolve;
    setTimeout(resolve, ms);
    // The kill interrupts the activity, but by then the promise is settled, so this rejection has no effect.
    activity.perform({ ...sitting, onShown }).catch(reject);
  });
  return shown;
}

// Tracing every page would take longer than the kills.
test.use({ trace: 'off' });

for (const seed of seeds) {
  test(`after ${KILLS} kills, everything that was shown as saved is still there (seed ${seed})`, async () => {
    test.skip(process.platform === 'win32', 'there are no process groups to kill');
    test.setTimeout(120_000 + KILLS * 120_000);
    const random = createRandom(seed);
    const folder = await createProfileFolder();
    const site = await serveReplaceable(thisVersion);
    let online = thisVersion;
    const release = async () => {
      online = online === thisVersion ? nextVersion : thisVersion;
      await site.replace(online);
      return online;
    };
    let browser = await startKillableBrowser(folder);
    const open = async (path: string, day: number): Promise<Page> => {
      // Each kill happens on a new day, so that the cards that were left are due again.
      await browser.context.clock.setFixedTime(new Date(studiedMorning.getTime() + day * 86_400_000));
      const page = await browser.context.newPage();
      await page.goto(site.url + path);
      await started(page);
      return page;
    };
    const lost: string[] = [];
    try {
      const first = await browser.context.newPage();
      await restoreStudiedWeeks(first, site.url);
      let before = await dumpDatabase(first);
      for (let kill = 1; kill <= KILLS; kill++) {
        const activity = killTestActivities[kill % killTestActivities.length] as KillTestActivity;
        const path = activity.path(before);
        const shown = await goOn(activity, { page: await open(path, kill), random, release });
        await browser.kill();

        browser = await startKillableBrowser(folder);
        const again = await open(path, kill);
        const after = await dumpDatabase(again);
        expectAgreement(after);
        expect(writtenTwice(after)).toEqual([]);
        const running = (await runningScript(again).getAttribute('href')) ?? '';
        const missing = activity.describeLoss({ shown, before, after, running });
        if (missing !== '') lost.push(`kill ${kill}, while ${activity.name}: ${missing}`);
        before = after;
      }
      expect(lost).toEqual([]);
    } finally {
      await browser.kill();
      await site.close();
      await removeProfiles(folder);
    }
  });
}
