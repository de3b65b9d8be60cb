// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { conceptScreen } from '#view/screens/concepts/concept-screen.tsx';
import { labScreen } from '#view/screens/lab/lab-screen.tsx';
import { referenceScreen } from '#view/screens/reference/reference-screen.tsx';
import { validReferencePage } from '#tests/authoring/reference-page-fixture.ts';
import { pushLinkFragment } from '#tests/support/link-fragment.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

beforeEach(() => pushLinkFragment(''));

const content = fixtureContent(({ referencePages }) => {
  const other = { protocol: 'version-vectors', name: 'Version vectors', concepts: ['bridge'] };
  referencePages.push(validReferencePage(), { ...validReferencePage(), ...other });
});
const open = () => renderScreen(referenceScreen, { protocol: 'two-phase-commit' }, fakeServices(content));
const hrefOf = (name: string) => screen.getByRole('link', { name }).getAttribute('href');
/** The part of the page below this heading. */
const part = (name: string) => within(screen.getByRole('heading', { level: 2, name }).closest('section')!);

test('a protocol without such a page has no address', async () => {
  expect(await referenceScreen.load({ protocol: 'gossip' }, content)).toBeUndefined();
});

test('the state says what has to be on disk, and what breaks if it is lost', async () => {
  await open();
  const terms = part('State')
    .getAllByRole('term')
    .map((term) => term.textContent);
  expect(terms).toEqual(['vote on disk', 'patience in memory']);
  expect(part('State').getByText('The ferry lands in vain.')).toBeTruthy();
});

test('the messages are listed with their fields', async () => {
  await open();
  expect(part('Messages').getByRole('heading', { name: 'Prepare' })).toBeTruthy();
  expect(part('Messages').getByRole('term').textContent).toBe('berthNumber');
  expect(part('Messages').getByText('Where the ferry lands.')).toBeTruthy();
});

test('a rule names its place in the source, and the lab shows what goes wrong without it', async () => {
  await open();
  expect(part('Rules').getByRole('listitem').textContent).toBe(
    'When a harbour has said yes, it waits for the pilot. §31One harbour sends away what the other expects. See it in the lab',
  );
  expect(hrefOf('See it in the lab')).toBe(
    '/lab/#protocol=two-phase-commit&without=participantAbortsAlone&loss=0&copies=0',
  );
});

test('the page leads to the lab, to the section that teaches the protocol, and to the other protocols', async () => {
  await open();
  expect(hrefOf('Two-phase commit in the lab')).toBe('/lab/#protocol=two-phase-commit&loss=0&copies=0');
  expect(hrefOf('Two harbours')).toBe('/learn/9.1/two-harbours/');
  expect(hrefOf('Version vectors')).toBe('/reference/version-vectors/');
});

const toThePage = 'Two-phase commit: state, messages and rules';

test('the page of a concept links to the protocols that it belongs to', async () => {
  await renderScreen(conceptScreen, { concept: 'crossing' }, fakeServices(content));
  expect((await screen.findByRole('link', { name: toThePage })).getAttribute('href')).toBe(
    '/reference/two-phase-commit/',
  );
  expect(screen.queryByRole('link', { name: /^Version vectors/ })).toBeNull();
});

test('the link of a rule opens the lab without that rule, and the lab links back to the page', async () => {
  await open();
  const link = hrefOf('See it in the lab') ?? '';
  cleanup();
  pushLinkFragment(link);
  await renderScreen(labScreen, {}, fakeServices(content));
  fireEvent.click(await screen.findByRole('button', { name: 'Configure' }));
  expect(screen.getByLabelText<HTMLSelectElement>('Rules').value).toBe('participantAbortsAlone');
  expect(await screen.findByRole('link', { name: toThePage })).toBeTruthy();
});
