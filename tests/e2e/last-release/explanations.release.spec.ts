/** A laptop that runs this version finishes an explanation that was begun on a phone that runs the last release. */
import { expectFocusOn } from '../support/announcements.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { lastRelease } from '../support/builds.ts';
import { dumpDatabase } from '../support/database.ts';
import { test } from '../support/devices-test.ts';
import { waitForReadingTime } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { joinSync, syncBothDevices } from '../support/syncing.ts';

test.use({ serviceWorkers: 'block' });

const PROMPT_PATH = 'concepts/raft/explain/#follow-one-write';
const FIRST_WORDS = 'One leader per term';
const ALL_WORDS = `${FIRST_WORDS}, because majorities overlap.`;

test('an explanation that the last release left unmarked can be finished here, and both show its result and note', async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  await phone.clock.setFixedTime(firstMorning);
  for (const page of [laptop, phone]) await joinSync(page, code);
  await open(phone, PROMPT_PATH);
  await phone.getByRole('textbox').fill(FIRST_WORDS);
  await phone.getByRole('textbox').blur();
  await expect.poll(async () => JSON.stringify((await dumpDatabase(phone)).events)).toContain(FIRST_WORDS);
  await syncBothDevices(phone, laptop);

  const press = async (name: string) => {
    await buttonNamed(laptop, name).waitFor();
    await waitForReadingTime(laptop);
    await buttonNamed(laptop, name).click();
  };
  await open(laptop, PROMPT_PATH);
  await expect(laptop.getByRole('textbox')).toHaveValue(FIRST_WORDS);
  await laptop.getByRole('textbox').fill(ALL_WORDS);
  for (const name of ['Compare my answer', 'None of these', 'Undo']) await press(name);
  await laptop.getByRole('checkbox').first().check();
  await press('Done');
  await expectFocusOn(laptop, /^You covered 1 of/);
  await syncBothDevices(laptop, phone);

  for (const page of [laptop, phone]) {
    await open(page, PROMPT_PATH);
    await expectFocusOn(page, /^You covered 1 of/);
    await open(page, 'you/notes/');
    await expect(page.getByRole('textbox')).toHaveValue(ALL_WORDS);
  }
});
