import { expect, test } from 'vitest';
import { render, pagePaths } from '#app/render.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

test('every path has a page with one h1, no style attribute and no personal data', async () => {
  const content = fixtureContent();
  const paths = await pagePaths(content);
  expect(paths).toEqual(
    expect.arrayContaining(['/', '/learn/9.1/', '/learn/9.1/two-harbours/', '/check/9.1/', '/concepts/bridge/']),
  );
  for (const path of paths) {
    const { html, title, chunks } = await render(path, content);
    expect(html.match(/<h1[\s>]/g), path).toHaveLength(1);
    expect(html, path).not.toContain('style=');
    expect(html, path).not.toMatch(/\btomorrow\b|\bin \d+ days\b|\d cards? ·|Continue|Done for today/);
    expect(title).toContain('Quorum');
    expect(chunks[0]).toMatch(/^src\/(view|optional\/[^/]+)\/screens\//);
  }
});

/** Matches anything on the Settings page that depends on the learner, such as a count or a date. */
const PERSONAL_DATA_PATTERN = /<b>\d|November|role="switch"|type="range"|bytes/;

test.each<[string, string, readonly string[], RegExp | null]>([
  ['/check/9.1/', 'Check 9.1: Crossing', ['Start'], /Your attempts/],
  ['/concepts/', 'Key concepts', ['href="/concepts/bridge/"'], /\bnew\b|learning/],
  ['/concepts/crossing/', 'Crossing', ['There is water between.'], /\d cards?\b|next review|North hears nothing/],
  ['/questions/review/', 'Design review', [], /<textarea/],
  ['/search/', 'Search', ['type="search"'], null],
  ['/you/', 'Progress', ['section done', '/concepts/crossing/'], /data-lit|data-done|November/],
  ['/you/settings/', 'Settings', ['Progress', 'Sync'], PERSONAL_DATA_PATTERN],
])(
  '%s has its title and its text, but nothing that depends on the learner',
  async (path, pageName, expectedTexts, forbiddenPattern) => {
    const { html, title } = await render(path, fixtureContent());
    expect(title).toBe(`${pageName} · Quorum`);
    for (const text of expectedTexts) expect(html).toContain(text);
    if (forbiddenPattern) expect(html).not.toMatch(forbiddenPattern);
  },
);

test('the questions page has all six questions', async () => {
  const { html, title } = await render('/questions/', fixtureContent());
  expect(title).toBe('Questions to ask · Quorum');
  expect(html.match(/<h2 id="what-if-/g)).toHaveLength(6);
});

test('a path without a page cannot be rendered', async () => {
  await expect(render('/learn/8.8/', fixtureContent())).rejects.toThrow('/learn/8.8/ has no page: Page not found');
});
