import { expect, test } from 'vitest';
import { hashCodeLines } from '#authoring/lint/code-rules.ts';
import type { CodeSnippetBlock } from '#content/lessons/section.ts';
import { fillerText, lintFixtureAfter, fixturePaths } from '../fixture.ts';

const lintCodeBlock = (checked: CodeSnippetBlock['checked'], lines = ['tide --now']) =>
  lintFixtureAfter(({ section }) =>
    Object.assign(section.screens[1] ?? {}, {
      atWork: [{ kind: 'code', id: 'tide', checked, language: 'shell', lines }],
    }),
  );

test('code may only claim to have been run if its lines haven’t changed since', () => {
  const checkedByRunning = { how: 'run', version: 'tide 1.0', digest: hashCodeLines(['tide --now']) } as const;
  const staleIssue = `${fixturePaths.section}: screens[1].atWork[0].checked: these lines have not been run; npm run field -- --blocks --write runs them`;
  expect(lintCodeBlock(checkedByRunning)).toEqual([]);
  expect(lintCodeBlock(checkedByRunning, ['tide --later'])).toEqual([staleIssue]);
  expect(lintCodeBlock({ how: 'run' })).toEqual([staleIssue]);
});

test('code that was only checked by reading must cite an existing source', () => {
  expect(lintCodeBlock({ how: 'read', version: 'tide 1.0', source: 'lost' })).toEqual([
    `${fixturePaths.section}: screens[1].atWork[0].checked.source: there is no source lost`,
  ]);
});

test('a paragraph that a card, a question or the guess depends on can’t be collapsed', () => {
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
