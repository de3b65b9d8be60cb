import MarkdownIt from 'markdown-it';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import { applyWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting, type FieldTexts, type WritingRow } from '#study/progress/writing/writing.ts';
import {
  countReopenedRisks,
  buildAddConfigFields,
  type SavedDesignConfig,
} from '#optional/design/services/saved-config.ts';
import {
  RISK_ACCEPTED,
  acceptedField,
  configField,
  TRAP_APPLIES,
  TRAP_RULED_OUT,
  trapField,
} from '#study/progress/writing/design-review-fields.ts';
import { designReviewMarkdown } from '#optional/design/services/review-markdown.ts';
import { summariseDesignReview, type DesignReviewQuestion } from '#optional/design/services/review-summary.ts';
import { WITHDRAWN_ADVICE_WARNING } from '#optional/design/services/withdrawn-advice.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const exportMarkdown = (row: WritingRow, reviewQuestions: readonly DesignReviewQuestion[]) =>
  designReviewMarkdown(row, reviewQuestions, (path) => `https://quorum.example${path}`);

const buildReview = (texts: FieldTexts, savedAt = NOON_MS) =>
  applyWritingEdit(createEmptyWriting('shop'), { key: 'shop', texts }, 'v', savedAt);

const retryTrap = { id: 'retry', text: '“We retry.” Twice.' };
const failedTrap = { id: 'failed', text: '“It failed.” Did it?' };

test('the learner’s text cannot run or load anything in a Markdown preview', () => {
  const baseQuestion = { traps: [] };
  const answers = { failure: 'If a < b, **retry**. <img src="https://a.example/1"> \\<b> ![x](https://a.example/2)' };
  const text = exportMarkdown(buildReview({ system: '<script>x</script> ![[x]]', ...answers }), [
    { ...baseQuestion, id: 'failure', text: 'What if this call fails?' },
  ]);
  expect(text).toContain('# Design review: &lt;script>x&lt;/script> &#33;[[x]]');
  expect(text).toContain(
    'If a < b, **retry**. &lt;img src="https://a.example/1"> \\&lt;b> &#33;[x](https://a.example/2)',
  );
});

test('a design review is exported as Markdown, which counts the unanswered questions instead of listing them', () => {
  const baseQuestion = { traps: [] };
  const text = exportMarkdown(buildReview({ system: 'The shop', failure: ' It retries.\n' }), [
    { ...baseQuestion, id: 'failure', text: 'What if this call fails?' },
    { ...baseQuestion, id: 'twice', text: 'What if it happens twice?' },
  ]);
  expect(text).toBe(`# Design review: The shop

Last saved 2026-03-01 · **No risks recorded.** That only means nobody has found one yet. This design review is unfinished, with 1 unanswered question.

## Our answers

### What if this call fails?

It retries.
`);
});

test('a design review is dated in the learner’s time zone', () => {
  vi.stubEnv('TZ', 'America/Los_Angeles');
  onTestFinished(() => void vi.unstubAllEnvs());
  const eveningMs = Date.parse('2026-03-01T18:00:00-08:00');
  expect(exportMarkdown(buildReview({ system: 'Shop' }, eveningMs), [])).toContain('Last saved 2026-03-01');
});

const questions = [
  {
    id: 'fails',
    text: 'Fails?',
    traps: [retryTrap, failedTrap],
    findings: ['doneTwice'],
  },
  { id: 'slow', text: 'Slow?', traps: [], findings: ['pause'] },
  { id: 'domain', text: 'Domain?', traps: [], findings: ['lostZone'] },
];
/**
 * A design that the learner has added to their review. Its first two findings are risks, and the third says that the
 * design held up.
 */
const savedConfig: SavedDesignConfig = {
  title: 'A retried call',
  path: '/design/retry/#retries=3&v=1',
  revision: 99,
  settings: ['Retries: 3'],
  limits: ['It was never run.', 'The caller never crashes.'],
  findings: [
    {
      headline: 'One fault can do it twice. A replay needs no fault.',
      topics: ['pause', 'doneTwice'],
      path: '/design/retry/run/?question=a',
      details: ['Use a key.'],
      title: 'It is done twice',
      faults: 1,
    },
    {
      headline: 'Two faults can stop it.',
      topics: ['unknown'],
      path: '/design/retry/run/?question=b',
      details: [],
      faults: 2,
    },
    { headline: 'Up to three faults cannot lose it.', topics: ['doneTwice'], path: '', details: [] },
  ],
};
/** Builds a review with `config` saved in it. The type is `unknown` so that tests can pass invalid configurations. */
const buildReviewWithConfig = (config: unknown, extraFields: FieldTexts = {}) =>
  buildReview({ [configField(savedConfig.path)]: JSON.stringify(config), ...extraFields });

test('a risk is linked to the question for its first topic, and is listed even if no question covers it', () => {
  expect(
    summariseDesignReview(buildReviewWithConfig(savedConfig), questions).risks.map(({ question }) => question),
    // The first risk's first topic is 'pause', which the 'slow' question covers. No question covers 'unknown'.
  ).toEqual(['slow', undefined]);
});

test('the export starts with a table that lists each risk once, and only accepting a risk closes it', () => {
  const answers = { fails: 'We retry three times, so it is safe.', slow: 'No idea.', domain: 'Fine.' };
  expect(exportMarkdown(buildReviewWithConfig(savedConfig, answers), questions)).toMatch(
    /\*\*2 open risks\..*unfinished, with 2 unchecked traps/,
  );
  const decisions = {
    [acceptedField('/design/retry/run/?question=a')]: RISK_ACCEPTED,
    [trapField(retryTrap)]: TRAP_APPLIES,
    [trapField(failedTrap)]: TRAP_RULED_OUT,
  };
  const text = exportMarkdown(buildReviewWithConfig(savedConfig, { ...answers, ...decisions }), questions);
  const [, riskCount, table, note] = text.split('\n\n');
  expect(riskCount).toContain('**2 open risks, 1 accepted.**');
  expect(table?.split('\n').slice(2)).toEqual([
    '| 1 | A retried call · Loss or damage | [One fault can do it twice.](<https://quorum.example/design/retry/run/?question=a>) | A replay needs no fault. |  | Accepted |',
    '| 2 | A retried call · Loss or damage | [Two faults can stop it.](<https://quorum.example/design/retry/run/?question=b>) |  |  | **Open** |',
    '| 3 | Trap that applies | “We retry.” | Twice. |  | **Open** |',
  ]);
  expect(note).toMatch(/doesn’t try every kind of fault.*It was never run/);
  const uniquePhrases = ['do it twice', 'stop it', 'cannot lose it', 'We retry.”', 'It failed.”', 'Use a key'];
  // Splitting on a phrase gives two parts if it appears exactly once.
  for (const phrase of [...uniquePhrases, ...savedConfig.settings, ...savedConfig.limits]) {
    expect(text.split(phrase), phrase).toHaveLength(2);
  }
  expect(text).not.toContain('no longer asks');
});

test('a risk only lists options from its own configuration that were found to help on their own', () => {
  const advice = ['Key', 'Key + Queue'].map((title) => ({ title, details: [] }));
  const findings = [
    'In the model, the verdict is better with “Key + Queue” (but it gets easier to stop).',
    'The count also depends on “Key”.',
    'What helps: “Key” together with “Cache”.',
  ].map((detail) => ({ ...savedConfig.findings[0], details: [detail] }));
  const config = { ...savedConfig, findings, advice };
  const row = buildReviewWithConfig(config, { [configField('other')]: JSON.stringify(config) });
  const letters = summariseDesignReview(row, questions).risks.map(({ options }) =>
    options.map(({ letter }) => letter).join(),
  );
  // Options are lettered across both configurations, so "Key + Queue" is B in the first and D in the second. Only the
  // first finding says that an option helps on its own.
  expect(letters).toEqual(['B', '', '', 'D', '', '']);
  expect(exportMarkdown(row, questions)).toMatch(/Option D: Key \+ Queue\n\n.*\(2\).*risk 4.*easier to stop/);
});

test('a configuration from a damaged backup is skipped, and its text cannot inject HTML or link outside the app', () => {
  for (const invalidConfig of [
    null,
    5,
    { ...savedConfig, findings: [null] },
    { ...savedConfig, findings: [{ ...savedConfig.findings[0], title: 5 }] },
    { ...savedConfig, path: '//evil.example/' },
    { ...savedConfig, path: '/design/>)' },
  ]) {
    expect(summariseDesignReview(buildReviewWithConfig(invalidConfig), questions).setUps).toEqual([]);
  }
  expect(
    exportMarkdown(buildReviewWithConfig({ ...savedConfig, title: '<img src=x>\n# Approved' }), questions),
  ).not.toMatch(/<img|^# Approved/m);
});

test('open risks are ranked as loss, then outages, then temporary effects, each with the fewest faults first', () => {
  const findings = [
    ['outage', 3],
    ['passing', 0],
    ['outage', 1],
    ['loss', 2],
    ['loss', 1],
  ].map(([rank, faults], index) => ({
    headline: `${rank} ${faults}`,
    topics: [],
    path: `/design/retry/run/?question=${index}`,
    details: [],
    rank,
    faults,
  }));
  const { risks } = summariseDesignReview(buildReviewWithConfig({ ...savedConfig, findings }), questions);
  expect(risks.map(({ text }) => text)).toEqual(['loss 1', 'loss 2', 'outage 1', 'outage 3', 'passing 0']);
});

test('a configuration saved before its model was corrected keeps its text, below a warning that it is out of date', () => {
  const { revision: _, ...outdatedConfig } = savedConfig;
  const text = exportMarkdown(buildReviewWithConfig(outdatedConfig), questions);
  expect(text).toMatch(/\*\*A retried call: These findings are out of date.*\n\n\| # /);
  expect(text).toContain('| A retried call · Out of date | [One fault can do it twice.]');
  expect(text).toContain('- (Out of date) Up to three faults');
  expect(exportMarkdown(buildReviewWithConfig(savedConfig), questions)).not.toMatch(/out of date/i);
});

test('re-adding a configuration reopens an accepted risk only if the risk’s wording has changed', () => {
  const findings = savedConfig.findings.map((finding) => ({
    ...finding,
    headline: finding.headline.replace('Two faults', 'One fault'),
  }));
  const texts = buildAddConfigFields({ ...savedConfig, findings }, buildReviewWithConfig(savedConfig));
  expect(Object.keys(texts)).toEqual([acceptedField('/design/retry/run/?question=b'), configField(savedConfig.path)]);
  expect(texts[acceptedField('/design/retry/run/?question=b')]).toBe('');
  const acceptedReview = buildReviewWithConfig(
    savedConfig,
    Object.fromEntries(findings.map(({ path }) => [acceptedField(path), RISK_ACCEPTED])),
  );
  expect(countReopenedRisks({ ...savedConfig, findings }, acceptedReview)).toBe(1);
  expect(countReopenedRisks({ ...savedConfig, findings }, buildReviewWithConfig(savedConfig))).toBe(0);
  expect(countReopenedRisks(savedConfig, acceptedReview)).toBe(0);
});

test('a configuration that an earlier release saved with step-by-step advice still opens, and is exported without that advice', () => {
  const details = ['The price: It is slow.', 'The steps were tried on Redis 8.8.0 with data.'];
  const advice = [{ title: 'Flush', details, steps: [{ text: 'Run it.', command: 'CONFIG REWRITE' }] }];
  const helpDetail = 'What helps: “Flush”. On a running system, follow the steps that are listed with the set-up.';
  const findings = savedConfig.findings.map((finding) => ({ ...finding, details: [helpDetail] }));
  const text = exportMarkdown(buildReviewWithConfig({ ...savedConfig, revision: 2, findings, advice }), questions);
  expect(text).toContain(WITHDRAWN_ADVICE_WARNING);
  expect(text).not.toMatch(/Flush|Run it|CONFIG|with data|the steps/);
  expect(
    summariseDesignReview(buildReviewWithConfig({ ...savedConfig, advice: [{ title: 5 }] }), questions).setUps,
  ).toEqual([]);
});

test.each(['a | <b>', '`a|b` \\|', 'a\n\n# b', '](javascript:x) ![a](https://a.example)', '[a `', 'a\\'])(
  'the stored text %j stays inside its table cell',
  (text) => {
    const findings = [text, `${text}. ${text}`].map((headline) => ({ ...savedConfig.findings[0], headline }));
    const html = new MarkdownIt({ html: true }).render(
      exportMarkdown(buildReviewWithConfig({ ...savedConfig, title: text, findings }), []),
    );
    // Both rows must still have their link, two more cells and then their status.
    expect(html.match(/<td><a href="https:\/\/quorum.*<\/a><\/td>\n.*\n<td><\/td>\n<td><strong>Open/g)).toHaveLength(2);
    expect(html).not.toMatch(/<b>|<img|<h1>b/);
  },
);

test('a configuration from an earlier release no longer calls a risk too remote, and says who excluded a fault', () => {
  const legacyExclusion = 'The search has ruled out a long pause.';
  const details = [
    'It stops.',
    'This takes several faults at once, which is too remote to be worth the price of a change.',
  ];
  const findings = [{ ...savedConfig.findings[1], headline: `Two faults can stop it. ${legacyExclusion}`, details }];
  const text = exportMarkdown(
    buildReviewWithConfig({ ...savedConfig, revision: 2, limits: [legacyExclusion], findings }),
    questions,
  );
  expect(text).not.toMatch(/remote|has ruled out/);
  expect(text).toMatch(/\| You excluded a long pause[^|]*\|/);
  expect(text).toContain('**Risk 1:** It stops.');
});

test('withdrawn advice is replaced by a single warning, and the other advice and the findings are kept', () => {
  const withdrawnTitle = 'Restart a crashed master only after the failover';
  const remainingTitle = 'Flush every write to the disk';
  const advice = [withdrawnTitle, remainingTitle].map((title) => ({
    title,
    details: [`About “${title}”.`],
  }));
  const details = [
    'It is lost.',
    `What helps: “${withdrawnTitle}”. Read what gets worse first.`,
    'We do not recommend “Hurry”, which would help but make it easier to lose a write.',
    'No change on our list helps. In the model, another choice for “Who is promoted” helps.',
  ];
  const text = exportMarkdown(
    buildReviewWithConfig({ ...savedConfig, findings: [{ ...savedConfig.findings[0], details }], advice }),
    questions,
  );
  expect(text.split(WITHDRAWN_ADVICE_WARNING)).toHaveLength(2);
  expect(text).not.toMatch(/Restart a crashed|do not recommend|Who is promoted|out of date/);
  expect(text).toMatch(/Flush every write to the disk.*It is lost\./s);
  expect(exportMarkdown(buildReviewWithConfig({ ...savedConfig, advice: advice.slice(1) }), questions)).not.toContain(
    WITHDRAWN_ADVICE_WARNING,
  );
});

test('a paragraph that several options share is printed once, and the other options refer to it', () => {
  const advice = ['WAIT', 'Zones + WAIT'].map((title) => ({
    title,
    details: [`${title} differs.`, 'It helps.', 'A trap.'],
  }));
  const text = exportMarkdown(buildReviewWithConfig({ ...savedConfig, advice }), questions);
  expect(text.split('A trap.')).toHaveLength(2);
  expect(text).toContain('listed under option A.**\n\n- Zones + WAIT differs.\n- It helps.');
});

test('the current list of losses outside the model is shown however old the configuration is, and qualifies the risk count', () => {
  const text = exportMarkdown(
    buildReviewWithConfig({ ...savedConfig, path: '/design/redis/#restart=held&v=1', findings: [] }),
    questions,
  );
  expect(text).toMatch(/No risks recorded.*doesn’t count data loss/);
  expect(text).toContain(`## Data loss outside the model\n\n- ${listUnseenLosses('redis', { restart: 'held' })[0]}`);
});

test('an option groups its paragraphs by label, with the pitfall and its link directly under the change', () => {
  const details = [
    'What differs: 1 → 3.',
    'Cost: Disks.',
    'Before you change this: Read (https://a.example/b).',
    'Cost: Time.',
  ];
  expect(exportMarkdown(buildReviewWithConfig({ ...savedConfig, advice: [{ title: 'Three', details }] }), questions))
    .toContain(`
- **What differs:** 1 → 3.
- **Before you change this:** Read ([a.example](https://a.example/b)).
- **Cost:**
  - Disks.
  - Time.
`);
});

test.each([
  [trapField(retryTrap), TRAP_APPLIES, TRAP_RULED_OUT, 'We retry'],
  [acceptedField('/design/retry/run/?question=a'), '', RISK_ACCEPTED, 'do it twice'],
])('if two devices disagree about %s, the export has an open risk and says so', (field, first, second, riskText) => {
  const withFirstChoice = buildReviewWithConfig(savedConfig, { [field]: first });
  const text = exportMarkdown(
    applyWritingEdit(withFirstChoice, { key: 'shop', texts: { [field]: second } }, 'other', NOON_MS + 1),
    questions,
  );
  expect(text.split('\n').find((line) => line.includes(riskText))).toMatch(/\*\*Open\*\*.*disagree/);
  expect(text).toContain('conflicting edits');
  expect(text).not.toContain('Traps we ruled out');
});
