import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import type { DesignPages } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { analyseDesign } from '#optional/design/rules/replies.ts';
import { designReviewScreen } from '#optional/design/screens/review/design-review-screen.tsx';
import { designRunScreen } from '#optional/design/screens/tool/design-run-screen.tsx';
import { designScreen } from '#optional/design/screens/tool/design-screen.tsx';
import { designReviewMarkdown } from '#optional/design/services/review-markdown.ts';
import { parseSavedConfigs } from '#optional/design/services/saved-config.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { crash, stubWorker } from '#tests/support/stub-worker.ts';

const pages = JSON.parse(
  loadCompiledContent(process.cwd()).files.find(({ name }) => name === 'optional/designs')?.json ?? '',
) as DesignPages;
const createServices = () => fakeServices({ ...fixtureContent(), designs: async () => pages });
/** The settings, as a URL fragment, for retries without an idempotency key. These are the `retry` model's defaults. */
const NO_KEY_FRAGMENT = 'work=own&retries=3&key=none&v=1';
const KAFKA_SETTINGS = 'replicas=3&acks=all&minInSync=2&controllers=separate';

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
const getText = (selector: string) => document.querySelector(selector)?.textContent;
const getAnnouncement = () => screen.getByRole('status').textContent;

/** Adds the open configuration to a new design review, and returns that review's Markdown export. */
async function exportAsNewReview({ progress }: FakeServices): Promise<string> {
  await findOpenComparisonText();
  await press('Add to a design review', 'A new design review');
  await screen.findByRole('link', { name: 'Open the design review' });
  const [review] = await unwrapValue(progress.rows('designReview'));
  return designReviewMarkdown(review!, [], (path) => path);
}

async function renderRun(model: string, queryAndFragment: string, services = createServices()) {
  cleanup();
  history.replaceState(null, '', `/design/${model}/run/?${queryAndFragment}`);
  await renderScreen(designRunScreen, { model }, services);
  return services;
}

async function stepThroughRun(): Promise<void> {
  const mainButton = await screen.findByRole('button', { name: 'Next' });
  while (mainButton.textContent === 'Next') fireEvent.click(mainButton);
}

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
  const text = await exportAsNewReview(await renderDesign('retry', NO_KEY_FRAGMENT));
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
    for (const name of ['Add to a design review', ...buttonNames]) await clickFirstButton(name);
    await screen.findByRole('link', { name: 'Open the design review' });
  };
  await addToReview(NO_KEY_FRAGMENT, 'A new design review');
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

test('no answer is shown before the guess, and guessing reveals the verdict', async () => {
  // The first visit leaves the search's results in the cache.
  await renderDesign('retry', NO_KEY_FRAGMENT);
  await findOpenComparisonText();
  cleanup();
  history.replaceState(null, '');
  await renderDesign('retry');
  expect(document.querySelector('[data-verdict], [data-found]')).toBeNull();
  // The options don't repeat the question in their label.
  expect(screen.getByRole('group', { name: 'Your answer' }).textContent).toContain('Two faults');
  expect(screen.queryByRole('group', { name: /How many faults/ })).toBeNull();
  await press('Two faults');
  expect(document.activeElement?.textContent).toMatch(/^One lost message .* twice/);
  expect(getAnnouncement()).toMatch(/Wrong: You guessed two faults.*one fault/);
  expect(getText('[data-right=false]')).toContain('You guessed two faults.');
});

test('if the worker fails, the page says that the search failed', async () => {
  stubWorker({ analyseDesign: crash });
  // No other test has this configuration, so its results aren't cached.
  await renderDesign('retry', 'retries=2&v=1');
  await within(screen.getByRole('main')).findByText(/^The search failed/);
});

test('a shared link opens the same configuration, including a fault that was excluded', async () => {
  await renderDesign('retry');
  fireEvent.change(screen.getByLabelText('Retries'), { target: { value: '1' } });
  fireEvent.click(screen.getByLabelText('A long pause'));
  // Opening a source mustn't replace the settings in the URL's fragment.
  fireEvent.click(document.querySelector('a[href^="#source"]')!);
  await press('Close', 'Share');
  const { hash } = new URL(within(screen.getByRole('dialog')).getByText(/^http/).textContent);
  expect([hash, location.hash]).toEqual(['#work=own&retries=1&key=none&without=pause&v=1', hash]);
  cleanup();
  history.replaceState(null, '');
  await renderDesign('retry', hash.slice(1));
  await screen.findAllByText(/excluded a long pause/);
  expect(getText('#risk-doneTwice')).toContain('1 fault');
  expect(getText('#risk-doneTwice')).not.toContain('long pause');
  expect(screen.getByLabelText('Retries')).toHaveProperty('value', '1');
});

test('Redis is compared with another zone placement, which has a diagram and a link to the docs, and can be tried', async () => {
  await renderDesign('redis', 'v=1');
  const group = await screen.findByRole('group', { name: /^Every server in [^+]*$/ });
  await press('Compare');
  expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Compare' }));
  expect(group.textContent).toMatch(/All in one zone →.*three zones.*Before you change this.*as long as .*Cost/s);
  within(group).getByRole('img', { name: /^The alternative: .*Zone 3/ });
  expect(group.querySelector('a')?.href).toMatch(/^https:\/\/redis\.io\/.*#/);
  expect(group.querySelector('ol, pre')).toBeNull();
  fireEvent.click(within(group).getByRole('button', { name: 'Test this configuration' }));
  expect(location.hash).toMatch(/zones=1%2B1%2B1.*restart=automatic/);
  await press('Undo the change');
  expect(location.hash).toContain('zones=3&');
});

test('CloudNativePG in two zones is compared with its safe settings, including where to put the standby', async () => {
  const settings = 'standbys=1&zones=1%2B1&failover=cnpg&synchronous=any-1&durability=preferred&failoverQuorum=true';
  await renderDesign('postgresql', `${settings}&v=1`);
  await findOpenComparisonText();
  expect(getText('main')).toMatch(/1 \+ 1 \+ 1 in three zones.*Two crashes can no longer lose an acknowledged write/s);
  expect(getText('main')).not.toContain('recommend');
});

test.each([
  ['redis', 'v=1'],
  ['postgresql', 'standbys=2&names=any-1-BC&v=1'],
])('neither the verdict of %s with %s nor its export says how to operate a server', async (model, fragment) => {
  const markdown = await exportAsNewReview(await renderDesign(model, fragment));
  expect([markdown, ...screen.getAllByRole('group').map(({ textContent }) => textContent)].join()).not.toMatch(
    /would help first|do not recommend|only after the failover|Promote the standby|before every promotion/i,
  );
});

test('a verdict, its review and its export all mention the data losses that the model can’t see', async () => {
  const lossPattern = /resulting failover then lose commits/;
  const services = await renderDesign('postgresql', 'standbys=2&failover=patroni&mode=on&strict=true&v=1');
  expect(await exportAsNewReview(services)).toMatch(lossPattern);
  expect(getVerdictText()).toMatch(/Outside the model|the model can’t see/);
  screen.getByText(lossPattern);
  history.replaceState(null, '', screen.getByRole<HTMLAnchorElement>('link', { name: 'Open the design review' }).href);
  cleanup();
  await renderScreen(designReviewScreen, {}, services);
  expect((await screen.findByRole('region', { name: 'Risks' })).textContent).toMatch(lossPattern);
});

test('a textbook Kafka cluster gets a good verdict with a warning, which links to its explanation', async () => {
  await renderDesign('kafka', `${KAFKA_SETTINGS}&zones=1%2B1%2B1&controllerZones=spread&offsets=3&v=1`);
  const link = await screen.findByRole('link', { name: 'See how' }, { timeout: 60_000 });
  expect(getText('[data-verdict=amber]')).toMatch(
    /^The search found no single fault.*only as long as.*one fault can be enough.*One network partition can stop writes/s,
  );
  expect(getText('#risk-splitStops')).toContain('The in-sync set');
  const url = location.href;
  fireEvent.click(link);
  expect([document.activeElement?.id, location.href]).toEqual(['risk-lostWrite', url]);
  expect(getText('#risk-lostWrite')).toMatch(/At risk.*In practice, one fault.*takes three faults/s);
});

test('changes that only help together are listed for a run and in the export, and fix the finding', async () => {
  const fragment = `${KAFKA_SETTINGS}&zones=3&v=1`;
  const services = await renderRun('kafka', `question=writesStop&with=zone#${fragment}`);
  await stepThroughRun();
  await press('Compare');
  const group = await screen.findByRole('group', { name: /zones \+ Three controllers/ }, { timeout: 60_000 });
  expect(group.textContent).toMatch(/not even a lost zone.*stop writes/s);
  fireEvent.click(within(group).getByRole('button', { name: 'Test this configuration' }));
  cleanup();
  await renderDesign('kafka', fragment, services);
  expect(await exportAsNewReview(services)).toMatch(
    /question=writesStop&with=zone.* \| ([A-Z])\b[A-Z, ]*\| \*\*Open[^]*### Option \1: .* \+ /,
  );
  cleanup();
  await renderDesign('kafka', services.visitedPaths[0]?.split('#')[1]);
  await waitFor(() => expect(getText('#risk-writesStop')).toContain('takes two faults'), { timeout: 60_000 });
});

test('picking a run’s last step closes the list, and announces the outcome', async () => {
  await renderRun('retry', 'question=doneTwice');
  await press('All steps');
  fireEvent.click(within(screen.getByRole('dialog')).getAllByRole('button').at(-1)!);
  expect(screen.queryByRole('dialog')).toBeNull();
  await expect.poll(getAnnouncement).toContain('has paid twice');
});

test('a link to a run that doesn’t exist announces an error', async () => {
  await renderRun('retry', 'question=doneTwice#work=own&retries=0&key=none&v=1');
  await expect.poll(getAnnouncement).toContain('no such run');
  expect(getText('main')).toContain('no such run');
});

test('a finding can be saved as a card that names its configuration', async () => {
  const services = await renderRun('retry', `question=doneTwice#${NO_KEY_FRAGMENT}`);
  await press('Make a card', 'Save');
  await expect.poll(() => screen.queryByRole('dialog')).toBeNull();
  const [card] = await unwrapValue(services.progress.rows('ownCard'));
  expect(getFieldText(card, 'prompt')).toMatch(/A retried call.*Retries: 3 or more.*Idempotency key: None/s);
  expect(getFieldText(card, 'answer')).toMatch(/^Yes, with one fault/);
});
