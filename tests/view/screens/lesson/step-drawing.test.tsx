import { cleanup, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const content = fixtureContent(({ section }) => {
  section.screens[0]!.drawing = { meaning: 'A ferry waits.', isWide: true, nodes: [{ id: 'ferry', at: [280, 50] }] };
});
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;

test('a step’s drawing appears below its title, in the lesson and in print', async () => {
  const { title, blocks } = section.steps[1]!.page!;
  const findElementAfterTitle = async () => (await screen.findByRole('heading', { name: title })).nextElementSibling;
  const getDrawing = () => screen.getByRole('img', { name: 'A ferry waits.' });

  history.replaceState(null, '', `/learn/9.1/two-harbours/#${blocks[0]!.id}`);
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, fakeServices(content));
  expect((await findElementAfterTitle())?.contains(getDrawing())).toBe(true);

  cleanup();
  render(<PrintedSection content={module} section={section} />);
  expect((await findElementAfterTitle())?.contains(getDrawing())).toBe(true);
});
