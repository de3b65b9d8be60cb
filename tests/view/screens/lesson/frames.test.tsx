import { render, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { loadParagraph } from '#view/features/reading/load-paragraph.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { openInNewHistoryEntry } from './reader.ts';

const createDrawing = (meaning: string) => ({ meaning, nodes: [{ id: 'ferry', at: [80, 50] as [number, number] }] });
const createFrames = (...captions: string[]) =>
  captions.map((caption) => ({ drawing: createDrawing(`Shows: ${caption}`), caption }));
const content = fixtureContent(({ section, module }) => {
  Object.assign(module.openingCase ?? {}, { frames: createFrames('Fog falls.', 'Fog lifts.') });
  Object.assign(section, { drawing: createDrawing('One ferry'), takeaway: 'A ferry needs two harbours.' });
  section.screens[1]?.blocks.push({ kind: 'frames', id: 'crossing', frames: createFrames('It leaves.', 'It lands.') });
});
const module = (await content.module('9.1'))!;

let services: FakeServices;
beforeEach(() => void (services = fakeServices(content)));

const openLesson = (hash = '') => openInNewHistoryEntry(services, hash);
const findMainHeading = (name: string | RegExp) => screen.findByRole('heading', { level: 1, name });
const waitForEventCount = (count: number) =>
  waitFor(async () => expect(await unwrapValue(services.progress.events())).toHaveLength(count));

test('an opening case with frames is the first part, and each drawing has alt text', async () => {
  await openLesson();
  expect(screen.getAllByRole('heading', { level: 2 })[0]?.textContent).toBe('A ferry in fog');
  expect(screen.getAllByRole('img', { name: /^Shows: Fog/ })).toHaveLength(2);
  expect(screen.getAllByText(/^A ferry waited/)[0]?.id).toBe('the-opening-case-1');
  expect(screen.queryByText(/^Case study/)).toBeNull();
});

test('frames can be linked to and bookmarked', async () => {
  await openLesson('#crossing');
  await waitFor(() => expect(document.activeElement?.textContent).toBe('It leaves.It lands.'));
  await press('Bookmark a paragraph');
  expect(document.querySelector('button[aria-describedby=crossing]')?.textContent).toContain('Bookmark this');
});

test('search, quotations and the printout include the captions, even the opening case’s', async () => {
  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const [searchDocument] = buildSearchDocuments([entry], { sections: module.sections, concepts: [], cards: [] });
  expect(searchDocument?.passages).toContainEqual({ id: 'the-opening-case', text: 'Fog falls. Fog lifts.' });
  expect(searchDocument?.passages).toContainEqual({ id: 'crossing', text: 'It leaves. It lands.' });
  expect((await loadParagraph(content, 'two-harbours#crossing', '9.1'))?.texts).toEqual(['It leaves.', 'It lands.']);
  render(<PrintedSection content={module} section={module.sections[0]!} />);
  expect(document.body.textContent).toMatch(/Fog falls.*It lands.*A ferry needs two harbours.*Ask this/s);
});

test('the wrap-up shows the diagram and the takeaway, and its question is collapsed unless the URL points to it', async () => {
  const findDisclosure = async () => (await screen.findByText('Ask this about your system')).closest('details');
  await openLesson();
  await press('Skip section');
  await findMainHeading('A ferry needs two harbours.');
  expect(screen.getByRole('img', { name: 'One ferry' })).toBeTruthy();
  expect((await findDisclosure())?.open).toBe(false);
  await waitForEventCount(1);
  await openLesson('#your-system');
  expect((await findDisclosure())?.open).toBe(true);
});
