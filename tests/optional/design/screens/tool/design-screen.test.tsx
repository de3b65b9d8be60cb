import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import type { DesignPages } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { analyseDesign } from '#optional/design/rules/replies.ts';
import { designScreen } from '#optional/design/screens/tool/design-screen.tsx';
import { designReviewMarkdown } from '#optional/design/services/review-markdown.ts';
import { parseSavedConfigs } from '#optional/design/services/saved-config.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';

const pages = JSON.parse(
  loadCompiledContent(process.cwd()).files.find(({ name }) => name === 'optional/designs')?.json ?? '',
) as DesignPages;
const createServices = () => fakeServices({ ...fixtureContent(), designs: async () => pages });
/** The settings, as a URL fragment, for retries without an idempotency key. These are the `retry` model's defaults. */
const NO_KEY_FRAGMENT = 'work=own&retries=3&key=none&v=1';

beforeEach(() => void stubWorker({ analyseDesign }));

async function renderDesign(model: string, fragment = '', services = createServices()) {
  history.replaceState(history.state, '', `/design/${model}/${fragment && `#${fragment}`}`);
  await renderScreen(designScreen, { model }, services);
  return services;
}
const clickFirstButton = async (name: string | RegExp) =>
  fireEvent.click((await screen.findAllByRole('button', { name }))[0] as HTMLElement);
const listFindingRows = () => [...document.querySelectorAll('[data-found]')];
const getVerdictText = () => document.querySelector('[data-verdict]')?.textContent;
/** Waits for a comparison to be shown expanded, and returns its text. */
const findOpenComparisonText = () =>
  waitFor(() => document.querySelector('details[open]')?.textContent ?? expect.fail(), { timeout: 60_000 });

test('a comparison shows its pitfall below the change, and lists a field that it doesn’t set as an assumption', async () => {
  await renderDesign('retry', NO_KEY_FRAGMENT);
  expect(await findOpenComparisonText()).toMatch(
    /from your None →.*Also assumed: The last retry.*Before you change this.*no single fault.*, as long as .*Cost.*Requirements/s,
  );
  expect(getVerdictText()).toContain('Your relevant setting:\nIdempotency key: None.');
});

test('a field’s help can show how to read its value from a live system', async () => {
  await renderDesign('postgresql');
  const getHelpText = () =>
    document.getElementById(screen.getByLabelText('synchronous_commit').getAttribute('aria-describedby') ?? '');
  expect(getHelpText()?.textContent).not.toContain('SHOW');
  fireEvent.click(screen.getByLabelText(/^Show how to look/));
  expect(getHelpText()?.textContent).toContain('SHOW synchronous_commit');
});

test('the page has its tile’s hue, and draws the servers where the settings put them', async () => {
  await renderDesign('postgresql');
  expect(screen.getByRole('article').dataset['hue']).toBe('teal');
  fireEvent.change(screen.getByLabelText('Where are the servers?'), { target: { value: '1+1' } });
  await screen.findByRole('img', { name: 'In the model: A, primary, Zone 1; B, standby, Zone 2' });
});

test('a damaged link shows an explanation and no findings', async () => {
  await renderDesign('retry', 'work=own&retr');
  await screen.findAllByText(/incomplete or damaged/);
  expect(listFindingRows()).toEqual([]);
  await clickFirstButton('Start from the defaults');
  await waitFor(() => expect(location.hash).toBe(`#${NO_KEY_FRAGMENT}`));
});

test('the export has each fault count with its assumption, and the advice without steps', async () => {
  const services = await renderDesign('retry', NO_KEY_FRAGMENT);
  await screen.findByRole('group', { name: /^An idempotency key/ });
  await clickFirstButton('Add to a review');
  await clickFirstButton('A new review');
  await screen.findByRole('link', { name: 'Open the review' });
  const [review] = await unwrapValue(services.progress.rows('designReview'));
  const text = review ? designReviewMarkdown(review, [], (path) => path) : '';
  expect(text).toMatch(
    /\[One fault, such as a lost message or a long pause, can .*question=doneTwice.*\) \| \w.* \| A \|/,
  );
  expect(text).toMatch(/### Option A: .*Before you change this:.*Read first.*Gain:.*Cost:.*Requirements:/s);
  expect(text).not.toMatch(/\[@|Out of date|Step 1|the steps/);
  expect(text).toMatch(/## Other risks outside the model\n\n- .*in practice one fault can be enough/);
});

test.each([
  [/^Replace/, 1],
  ['Keep both', 2],
])('adding a changed configuration to a review asks what to do with the old one: %s', async (choice, configCount) => {
  const services = createServices();
  const addToReview = async (fragment: string, ...buttonNames: (string | RegExp)[]) => {
    cleanup();
    await renderDesign('retry', fragment, services);
    await findOpenComparisonText();
    for (const name of ['Add to a review', ...buttonNames]) await clickFirstButton(name);
    await screen.findByRole('link', { name: 'Open the review' });
  };
  await addToReview(NO_KEY_FRAGMENT, 'A new review');
  await addToReview('key=same&saved=after&v=1', /^Unnamed system \(A retried call\) ?, edited today/, choice);
  const configs = (await unwrapValue(services.progress.rows('designReview'))).flatMap(parseSavedConfigs);
  expect(configs).toHaveLength(configCount);
  expect(configs.at(-1)?.path).toContain('key=same');
});

test('resetting the settings can be undone', async () => {
  await renderDesign('retry');
  fireEvent.change(screen.getByLabelText('Idempotency key'), { target: { value: 'same' } });
  const { hash } = location;
  await clickFirstButton('Reset');
  expect(location.hash).toBe(`#${NO_KEY_FRAGMENT}`);
  await clickFirstButton('Undo reset');
  expect(location.hash).toBe(hash);
});

test.each([
  ['postgresql', /crashes/, /pauses|cancelled/],
  ['lock', /pauses/, /partitions/],
])('a row of the default %s verdict only names the faults that its search tried', async (model, tried, untried) => {
  await renderDesign(model);
  await clickFirstButton('Show the answers');
  const rowsText = (await screen.findAllByText(/^Tried: /)).map(({ textContent }) => textContent).join();
  expect(rowsText).toMatch(tried);
  expect(rowsText).not.toMatch(untried);
});

test('a course without advice says so, instead of saying that nothing helps', async () => {
  const designs = pages.designs.map((page) => ({ ...page, advice: undefined }));
  await renderDesign(
    'retry',
    NO_KEY_FRAGMENT,
    fakeServices({ ...fixtureContent(), designs: async () => ({ ...pages, designs }) }),
  );
  await screen.findAllByText(/no other configurations/);
});

test('a setting is called the cause if it’s the only one that differs', async () => {
  await renderDesign('retry', 'key=same&saved=after&v=1');
  await findOpenComparisonText();
  expect(getVerdictText()).toContain('causes this in the model:\nThe key is saved: After the work');
});

test('a lock’s panel names the missing fencing token as well as the lock service', async () => {
  await renderDesign('lock', 'service=failover&v=1');
  await findOpenComparisonText();
  expect(getVerdictText()).toMatch(/Redis with a replica and failover.*Fencing token: None/s);
});

test('a setting that only the alternative has is shown without an arrow', async () => {
  await renderDesign('kafka', 'replicas=1&v=1');
  await findOpenComparisonText();
  const changes = [...document.querySelectorAll('[aria-label="What changes"] li')].map((item) => item.textContent);
  const addedSettings = changes.filter((text) => !text.includes('from your'));
  expect(addedSettings).not.toEqual([]);
  expect(addedSettings.join()).not.toContain('→');
});

test('a single Kafka replica is compared with three replicas in three zones, with both changes’ costs and pitfalls', async () => {
  await renderDesign('kafka', 'replicas=1&v=1');
  const text = await findOpenComparisonText();
  const advice = pages.designs.find(({ id }) => id === 'kafka')?.advice ?? [];
  const changes = advice.filter(({ title }) => text.includes(title));
  expect(changes.map(({ id }) => id)).toEqual(['three-replicas', 'three-zones']);
  for (const part of changes.flatMap(({ price, trap = '' }) => [price, trap])) {
    expect(text).toContain(markupToPlainText(part));
  }
});

test('a placement that only helps against a lost zone isn’t blamed for a lost disk', async () => {
  await renderDesign('redis', 'v=1');
  expect(await findOpenComparisonText()).toContain('All in one zone');
  expect(getVerdictText()).toMatch(/^One lost disk.*Nothing that we compare.*how you restart/);
});
