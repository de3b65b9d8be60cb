import { screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { hashCodeLines } from '#authoring/lint/code-rules.ts';
import { findMovedBlockPath } from '#view/screens/lesson/lesson-positions.ts';
import { addDeeperSection } from '#tests/authoring/fixture.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { openInNewHistoryEntry } from './reader.ts';

const lines = ['tide --now'];
const checked = { how: 'run', version: 'tide 1.0', digest: hashCodeLines(lines) };
const content = fixtureContent(({ section }) => {
  Object.assign(section.screens[0] ?? {}, {
    atWork: [
      { kind: 'paragraph', id: 'aside', text: 'Ask the harbour master.' },
      { kind: 'code', id: 'tide', checked, language: 'shell', lines },
    ],
  });
  Object.assign(section.screens[1] ?? {}, { recallsCase: true });
});

const openLesson = (hash = '') => openInNewHistoryEntry(fakeServices(content), hash);

test('"At work" is collapsed at first', async () => {
  await openLesson();
  expect(screen.getByText('Ask the harbour master.').closest('details')?.open).toBe(false);
});

test('a link to a collapsed block expands it, and a code block says what it was tested on', async () => {
  await openLesson('#aside');
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Ask the harbour master.'));
  expect(document.activeElement?.closest('details')?.open).toBe(true);
  expect(screen.getByText('Tested as shown on tide 1.0.')).toBeTruthy();
});

test('the first section shows the opening case, and a part that refers to the case offers it again', async () => {
  await openLesson('#aside');
  await screen.findByRole('heading', { name: 'Case study: A ferry in fog' });
  expect(screen.getAllByText('Case study: A ferry in fog').map(({ tagName }) => tagName)).toEqual(['H2', 'SUMMARY']);
});

test('a link to a block that has moved to another section of the module follows it', async () => {
  const deeperContent = fixtureContent((fixture) => {
    addDeeperSection(fixture);
    fixture.deeper[0]?.screens[1]?.blocks.push({ kind: 'paragraph', id: 'horn', text: 'Sound the horn.' });
  });
  const [mainSection] = (await deeperContent.module('9.1'))?.sections ?? [];
  const [deeperSection] = (await deeperContent.deeper('9.1'))?.sections ?? [];
  if (!mainSection || !deeperSection) throw new Error('The fixture has no deeper section.');
  expect(await findMovedBlockPath(deeperContent, mainSection, 'horn')).toBe('/learn/9.1/in-the-fog/#horn');
  expect(await findMovedBlockPath(deeperContent, deeperSection, 'horn')).toBeNull();
  expect(await findMovedBlockPath(deeperContent, mainSection, 'nowhere')).toBeNull();
});
