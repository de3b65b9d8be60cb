import { cleanup, fireEvent, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { conceptScreen } from '#view/screens/concepts/concept-screen.tsx';
import { labScreen } from '#optional/lab/screens/lab-screen.tsx';
import { referenceScreen } from '#view/screens/reference/reference-screen.tsx';
import { validReferencePage } from '#tests/authoring/reference-page-fixture.ts';
import { pushLinkFragment } from '#tests/support/link-fragment.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

beforeEach(() => pushLinkFragment(''));

const content = fixtureContent(({ referencePages }) => {
  const versionVectors = { protocol: 'version-vectors', name: 'Version vectors', concepts: ['bridge'] };
  referencePages.push(validReferencePage(), { ...validReferencePage(), ...versionVectors });
});
const renderReference = () => renderScreen(referenceScreen, { protocol: 'two-phase-commit' }, fakeServices(content));
const getLinkPath = (name: string) => screen.getByRole('link', { name }).getAttribute('href');
/** Limits queries to the section with this heading. */
const withinSection = (name: string) => within(screen.getByRole('heading', { level: 2, name }).closest('section')!);

test('there’s no page for a protocol that has no reference', async () => {
  expect(await referenceScreen.load({ protocol: 'gossip' }, content)).toBeUndefined();
});

test('the State section says what must be on disk, and what breaks if it’s lost', async () => {
  await renderReference();
  const terms = withinSection('State')
    .getAllByRole('term')
    .map((term) => term.textContent);
  expect(terms).toEqual(['vote on disk', 'patience in memory']);
  expect(withinSection('State').getByText('The ferry lands in vain.')).toBeTruthy();
});

test('the messages are listed with their fields', async () => {
  await renderReference();
  expect(withinSection('Messages').getByRole('heading', { name: 'Prepare' })).toBeTruthy();
  expect(withinSection('Messages').getByRole('term').textContent).toBe('berthNumber');
  expect(withinSection('Messages').getByText('Where the ferry lands.')).toBeTruthy();
});

test('a rule cites its section of the source, and links to the lab to show what goes wrong without it', async () => {
  await renderReference();
  expect(withinSection('Rules').getByRole('listitem').textContent).toBe(
    'When a harbour has said yes, it waits for the pilot. §31One harbour sends away what the other expects. See it in the lab',
  );
  expect(getLinkPath('See it in the lab')).toBe(
    '/lab/#protocol=two-phase-commit&without=participantAbortsAlone&loss=0&copies=0',
  );
});

test('the page leads to the lab, to the section that teaches the protocol, and to the other protocols', async () => {
  await renderReference();
  expect(getLinkPath('Two-phase commit in the lab')).toBe('/lab/#protocol=two-phase-commit&loss=0&copies=0');
  expect(getLinkPath('Two harbours')).toBe('/learn/9.1/two-harbours/');
  expect(getLinkPath('Version vectors')).toBe('/reference/version-vectors/');
});

const REFERENCE_LINK_NAME = 'Two-phase commit: state, messages and rules';

test('a concept’s page links to its related protocols', async () => {
  await renderScreen(conceptScreen, { concept: 'crossing' }, fakeServices(content));
  expect((await screen.findByRole('link', { name: REFERENCE_LINK_NAME })).getAttribute('href')).toBe(
    '/reference/two-phase-commit/',
  );
  expect(screen.queryByRole('link', { name: /^Version vectors/ })).toBeNull();
});

test('a rule’s link opens the lab without that rule, and the lab links back to the page', async () => {
  await renderReference();
  const labPath = getLinkPath('See it in the lab') ?? '';
  cleanup();
  pushLinkFragment(labPath);
  await renderScreen(labScreen, {}, fakeServices(content));
  fireEvent.click(await screen.findByRole('button', { name: 'Configure' }));
  expect(screen.getByLabelText<HTMLSelectElement>('Rules').value).toBe('participantAbortsAlone');
  expect(await screen.findByRole('link', { name: REFERENCE_LINK_NAME })).toBeTruthy();
});
