import { expect, test } from 'vitest';
import { hashCodeLines } from '#authoring/lint/code-rules.ts';
import type { CodeSnippetBlock } from '#content/lessons/section.ts';
import { fillerText, lintFixtureAfter, fixturePaths } from '../fixture.ts';

const issuesWithCode = (checked: CodeSnippetBlock['checked'], lines = ['tide --now']) =>
  lintFixtureAfter(({ section }) =>
    Object.assign(section.screens[1] ?? {}, {
      atWork: [{ kind: 'code', id: 'tide', checked, language: 'shell', lines }],
    }),
  );

test('code may say that it was run only while its lines are those that were run', () => {
  const run = { how: 'run', version: 'tide 1.0', digest: hashCodeLines(['tide --now']) } as const;
  const stale = `${fixturePaths.section}: screens[1].atWork[0].checked: these lines have not been run; npm run field -- --blocks --write runs them`;
  expect(issuesWithCode(run)).toEqual([]);
  expect(issuesWithCode(run, ['tide --later'])).toEqual([stale]);
  expect(issuesWithCode({ how: 'run' })).toEqual([stale]);
});

test('code that was only read names a source that exists', () => {
  expect(issuesWithCode({ how: 'read', version: 'tide 1.0', source: 'lost' })).toEqual([
    `${fixturePaths.section}: screens[1].atWork[0].checked.source: there is no source lost`,
  ]);
});

test('nothing that a card, a question or the guess needs may be folded', () => {
  const issues = lintFixtureAfter(({ section, cards, items }) => {
    Object.assign(section.screens[1] ?? {}, { atWork: [{ kind: 'paragraph', id: 'aside', text: fillerText(300) }] });
    Object.assign(cards[0] ?? {}, { paragraph: 'two-harbours#aside' });
    Object.assign(items[0] ?? {}, { teaches: 'two-harbours#aside' });
    section.guess!.answeredBy = 'aside';
  });
  expect(issues.map((issue) => issue.replace(/^.*?: /, ''))).toEqual(
    ['cards[0].paragraph', 'items[0].teaches', 'guess.answeredBy'].map(
      (path) => `${path}: two-harbours#aside is folded, so a reader may not see it`,
    ),
  );
});
