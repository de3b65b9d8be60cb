/** Somebody who looks at no evidence must not get through the course's outages by the shape of their options. */
import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { OutagePages, CompiledOutageOption } from '#content/compiled.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

const course = getPinnedCourse();
const { outages } = compileFiles(course).get('optional/outages') as OutagePages;
const questions = outages.flatMap(({ moments }) => moments.flatMap(({ question }) => question ?? []));

/** A guesser picks the option with the highest score. */
const guessers: Record<string, (option: CompiledOutageOption, place: number) => number> = {
  longest: ({ text }) => text.length,
  shortest: ({ text }) => -text.length,
  first: (_, place) => Number(place === 0),
  second: (_, place) => Number(place === 1),
  last: (_, place) => place,
};

test.each(Object.entries(guessers))('picking the %s option is right less than 45 times in 100', (_, score) => {
  const chances = questions.map(({ options }) => {
    const highest = Math.max(...options.map(score));
    const picked = options.filter((option, place) => score(option, place) === highest);
    return picked.filter(({ isRight }) => isRight).length / picked.length;
  });
  expect(chances.reduce((sum, chance) => sum + chance) / questions.length).toBeLessThan(0.45);
});

/** The beginnings of the longer words, so that “disk” and “disks” count as one. */
const stemsOf = (text: string): ReadonlySet<string> =>
  new Set(Array.from(text.toLowerCase().matchAll(/\p{L}{4,}/gu), ([word]) => word.slice(0, 4)));

const written = course.outages.flatMap(({ value }) => ('frames' in value ? [] : [value]));

test.each(written)('in $id, the right remedy is not the only one that echoes its question', ({ remedy }) => {
  const asked = stemsOf(`${remedy.text} ${remedy.meaning} ${remedy.prompt}`);
  const echoing = remedy.options.filter(({ text }) => [...stemsOf(text)].some((stem) => asked.has(stem)));
  expect(echoing.map(({ isRight }) => isRight)).not.toEqual([true]);
});

test.each([
  ['cloudflare-2017', /roll out/],
  ['github-2018', /priority/],
  ['inngest-2026', /change that lasts/],
  ['matrix-2025', /intact|db-02 is empty/],
  ['posthog-2026', /versioning/i],
  ['zalando-2019', /restart|starts its pods|sized for/],
])('%s does not recommend or dismiss a remedy before it is offered', (id, cue) => {
  const { alert, diagnosis, remedy } = written.find((outage) => outage.id === id)!;
  const evidence = diagnosis?.evidence.map(({ text }) => text) ?? [];
  expect([alert.text, ...evidence, remedy.text, remedy.meaning, remedy.prompt].join(' ')).not.toMatch(cue);
});
