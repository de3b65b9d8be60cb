// @vitest-environment happy-dom
import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { conceptsScreen } from '#view/screens/concepts/concepts-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const show = (services = fakeServices()) => renderScreen(conceptsScreen, {}, services);
const field = () => screen.getByRole('searchbox', { name: 'Find a concept' });
const find = (words: string) => fireEvent.input(field(), { target: { value: words } });
const links = () =>
  within(screen.getByRole('main'))
    .getAllByRole('link')
    .map((link) => link.getAttribute('href'));
const entry = (name: string) => screen.getByRole('link', { name: new RegExp(name) }).closest('li');

test('key concepts are in view and the others in the folded glossary, each with its meaning', async () => {
  await show();
  expect(screen.getByRole('heading', { level: 1, name: 'Key concepts' })).toBeTruthy();
  expect(entry('Bridge')?.closest('details')?.open).toBe(false);
  expect(entry('Crossing')?.textContent).toContain('Going over water');
  expect(entry('Bridge')?.textContent).toContain('Going over water on foot');
  expect(entry('Bridge')?.textContent).toContain('Listed under\u00A0Crossing');
  expect(links()).toEqual(expect.arrayContaining(['/concepts/crossing/', '/concepts/bridge/']));
});

test('typing filters the concepts, and the page says how many are left', async () => {
  await show();
  find('foot');
  expect(screen.queryByRole('link', { name: /Crossing/ })).toBeNull();
  expect(entry('Bridge')?.closest('details')?.open).toBe(true);
  expect(screen.getByText('1 of 2')).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('status').textContent).toBe('1 concept'));
});

test('if no concept matches, the page offers to search the whole course', async () => {
  await show();
  find('submarine ');
  expect(screen.getByText('No matching concepts')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Search the whole course' }).getAttribute('href')).toBe(
    '/search/?q=submarine',
  );
});

test('the slash key moves the focus to the search field', async () => {
  await show();
  fireEvent.keyDown(document.body, { key: '/' });
  expect(document.activeElement).toBe(field());
});

test('a term says whether it is kept, a key concept says where it stands, and both are updated at once', async () => {
  const services = fakeServices();
  await show(services);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'bridge' });
  await waitFor(() => expect(entry('Bridge')?.textContent).toContain('kept'));
  expect(entry('Crossing')?.textContent, 'it may be begun without a measured memory').not.toContain('new');
  await appendGrade(services, 'ferry-needs-two');
  expect(entry('Crossing')?.textContent).toContain('Module 9.1');
  await appendTestEvents(services, { kind: 'sectionRead', module: '9.1', section: 'two-harbours' });
  await waitFor(() => expect(entry('Crossing')?.textContent).toContain('Learning'));
});

test('the concepts are also shown if the log cannot be read', async () => {
  const services = fakeServices();
  services.breakStorage({ kind: 'denied' });
  await show(services);
  expect(screen.getByRole('link', { name: /Crossing/ })).toBeTruthy();
});
