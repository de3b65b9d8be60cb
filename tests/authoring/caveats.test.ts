/** What makes a recipe safe, and what a command puts at stake, stands where a reader finds it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { parsedCourse } from '#build/compiled-content.ts';
import { plainText } from '#content/markup.ts';
import { blocksOf, proseOf } from '#content/minutes.ts';

const course = parsedCourse(join(import.meta.dirname, '../..'));

test.each([
  ['an idempotency key', /unique constraint/],
  ['a fencing token', /DNS[^.]* token/],
  ['taking away access', /under way[^.]* still/],
])('a step of the core tells the condition of %s to a reader who answers rightly', (_recipe, condition) => {
  const steps = course.modules.flatMap(({ sections }) => sections).flatMap(({ value }) => value.steps ?? []);
  expect(steps.map(({ text = '', why = '' }) => plainText(`${text} ${why}`))).toContainEqual(
    expect.stringMatching(condition),
  );
});

test.each([
  ['operating-etcd', 'end-the-alarm', /ends every alarm/, 'https://etcd.io/'],
  ['changing-the-members', 'move-a-member', /does not count yet/, 'https://etcd.io/'],
  ['when-postgresql-says-saved', 'synchronous-commit', /may never catch up/, 'https://www.postgresql.org/'],
])(
  '%s#%s, which once printed a command, says what is at stake and links to the maker',
  (section, id, danger, maker) => {
    const blocks = allSections(course).flatMap(({ value }) => (value.id === section ? blocksOf(value) : []));
    const text = blocks
      .filter((block) => block.id === id)
      .flatMap(proseOf)
      .join(' ');
    expect(plainText(text)).toMatch(danger);
    expect(text).toContain(`](${maker}`);
  },
);
