/**
 * A learner who ignores the evidence mustn't be able to solve the outages from the options' length, order or wording.
 */
import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { OutagePages, CompiledOutageOption } from '#content/compiled.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

const course = getPinnedCourse();
const { outages } = compileFiles(course).get('optional/outages') as OutagePages;
const questions = outages.flatMap(({ moments }) => moments.flatMap(({ question }) => question ?? []));

/** A guesser picks the option with the highest score, and breaks ties at random. */
const guessers: Record<string, (option: CompiledOutageOption, index: number) => number> = {
  longest: ({ text }) => text.length,
  shortest: ({ text }) => -text.length,
  first: (_, index) => Number(index === 0),
  second: (_, index) => Number(index === 1),
  last: (_, index) => index,
};

test.each(Object.entries(guessers))(
  'picking the %s option is correct less than 45 per cent of the time',
  (_, score) => {
    const chances = questions.map(({ options }) => {
      const maxScore = Math.max(...options.map(score));
      const pickedOptions = options.filter((option, index) => score(option, index) === maxScore);
      return pickedOptions.filter(({ isRight }) => isRight).length / pickedOptions.length;
    });
    expect(chances.reduce((sum, chance) => sum + chance) / questions.length).toBeLessThan(0.45);
  },
);

/** Returns the first four letters of each word that has at least four, so that “disk” and “disks” match. */
const getStems = (text: string): ReadonlySet<string> =>
  new Set(Array.from(text.toLowerCase().matchAll(/\p{L}{4,}/gu), ([word]) => word.slice(0, 4)));

const currentFormatOutages = course.outages.flatMap(({ value }) => ('frames' in value ? [] : [value]));

test.each(currentFormatOutages)(
  'in $id, the correct remedy isn’t the only one that echoes the question',
  ({ remedy }) => {
    const questionStems = getStems(`${remedy.text} ${remedy.meaning} ${remedy.prompt}`);
    const echoingOptions = remedy.options.filter(({ text }) =>
      [...getStems(text)].some((stem) => questionStems.has(stem)),
    );
    expect(echoingOptions.map(({ isRight }) => isRight)).not.toEqual([true]);
  },
);

// Each pattern matches wording that would give away whether one of the outage's remedies is correct.
test.each([
  ['cloudflare-2017', /roll out/],
  ['github-2018', /priority/],
  ['inngest-2026', /change that lasts/],
  ['matrix-2025', /intact|db-02 is empty/],
  ['posthog-2026', /versioning/i],
  ['zalando-2019', /restart|starts its pods|sized for/],
])('%s does not recommend or dismiss a remedy before it is offered', (id, giveawayPattern) => {
  const { alert, diagnosis, remedy } = currentFormatOutages.find((outage) => outage.id === id)!;
  const evidence = diagnosis?.evidence.map(({ text }) => text) ?? [];
  expect([alert.text, ...evidence, remedy.text, remedy.meaning, remedy.prompt].join(' ')).not.toMatch(giveawayPattern);
});
