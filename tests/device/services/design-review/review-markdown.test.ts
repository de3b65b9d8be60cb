import MarkdownIt from 'markdown-it';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import { applyWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting, type FieldTexts, type WritingRow } from '#study/progress/writing/writing.ts';
import {
  countReopenedRisks,
  buildAddConfigFields,
  type SavedDesignConfig,
} from '#device/services/design-review/saved-config.ts';
import {
  RISK_ACCEPTED,
  acceptedField,
  configField,
  TRAP_APPLIES,
  TRAP_RULED_OUT,
  trapField,
} from '#device/services/design-review/review-fields.ts';
import { designReviewMarkdown } from '#device/services/design-review/review-markdown.ts';
import { summariseDesignReview, type DesignReviewQuestion } from '#device/services/design-review/review-summary.ts';
import { WITHDRAWN_ADVICE_WARNING } from '#device/services/design-review/withdrawn-advice.ts';

const at = Date.UTC(2026, 2, 1, 12);
const markdown = (row: WritingRow, asked: readonly DesignReviewQuestion[]) =>
  designReviewMarkdown(row, asked, (path) => `https://quorum.example${path}`);

const review = (texts: FieldTexts, savedAt = at) =>
  applyWritingEdit(createEmptyWriting('shop'), { key: 'shop', texts }, 'v', savedAt);

const retryTrap = { id: 'retry', text: '“We retry.” Twice.' };
const failedTrap = { id: 'failed', text: '“It failed.” Did it?' };

test('the learner’s own text cannot run or load anything in a preview of the Markdown', () => {
  const question = { traps: [] };
  const answers = { failure: 'If a < b, **retry**. <img src="https://a.example/1"> \\<b> ![x](https://a.example/2)' };
  const text = markdown(review({ system: '<script>x</script> ![[x]]', ...answers }), [
    { ...question, id: 'failure', text: 'What if this call fails?' },
  ]);
  expect(text).toContain('# Design review: &lt;script>x&lt;/script> &#33;[[x]]');
  expect(text).toContain(
    'If a < b, **retry**. &lt;img src="https://a.example/1"> \\&lt;b> &#33;[x](https://a.example/2)',
  );
});

test('a design review is exported as Markdown and only counts the questions that are not answered yet', () => {
  const question = { traps: [] };
  const text = markdown(review({ system: 'The shop', failure: ' It retries.\n' }), [
    { ...question, id: 'failure', text: 'What if this call fails?' },
    { ...question, id: 'twice', text: 'What if it happens twice?' },
  ]);
  expect(text).toBe(`# Design review: The shop

Last saved 2026-03-01 · **No risks recorded.** That only means nobody has found one yet. This review is unfinished, with 1 unanswered question.

## Our answers

### What if this call fails?

It retries.
`);
});

test('a design review has the date of the learner’s own calendar', () => {
  vi.stubEnv('TZ', 'America/Los_Angeles');
  onTestFinished(() => void vi.unstubAllEnvs());
  const evening = Date.parse('2026-03-01T18:00:00-08:00');
  expect(markdown(review({ system: 'Shop' }, evening), [])).toContain('Last saved 2026-03-01');
});

const asked = [
  {
    id: 'fails',
    text: 'Fails?',
    traps: [retryTrap, failedTrap],
    findings: ['doneTwice'],
  },
  { id: 'slow', text: 'Slow?', traps: [], findings: ['pause'] },
  { id: 'domain', text: 'Domain?', traps: [], findings: ['lostZone'] },
];
const setUp: SavedDesignConfig = {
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
const holding = (held: unknown, more: FieldTexts = {}) =>
  review({ [configField(setUp.path)]: JSON.stringify(held), ...more });

test('a risk relates to the question of its first topic, and is listed even if no question asks for it', () => {
  expect(summariseDesignReview(holding(setUp), asked).risks.map(({ question }) => question)).toEqual([
    'slow',
    undefined,
  ]);
});

test('the export opens with a table that has each risk once, and only accepting a risk closes it', () => {
  const answered = { fails: 'We retry three times, so it is safe.', slow: 'No idea.', domain: 'Fine.' };
  expect(markdown(holding(setUp, answered), asked)).toMatch(/\*\*2 open risks\..*unfinished, with 2 unchecked traps/);
  const marks = {
    [acceptedField('/design/retry/run/?question=a')]: RISK_ACCEPTED,
    [trapField(retryTrap)]: TRAP_APPLIES,
    [trapField(failedTrap)]: TRAP_RULED_OUT,
  };
  const text = markdown(holding(setUp, { ...answered, ...marks }), asked);
  const [, count, table, note] = text.split('\n\n');
  expect(count).toContain('**2 open risks, 1 accepted.**');
  expect(table?.split('\n').slice(2)).toEqual([
    '| 1 | A retried call · Loss or damage | [One fault can do it twice.](<https://quorum.example/design/retry/run/?question=a>) | A replay needs no fault. |  | Accepted |',
    '| 2 | A retried call · Loss or damage | [Two faults can stop it.](<https://quorum.example/design/retry/run/?question=b>) |  |  | **Open** |',
    '| 3 | Trap that applies | “We retry.” | Twice. |  | **Open** |',
  ]);
  expect(note).toMatch(/doesn’t try every kind of fault.*It was never run/);
  const once = ['do it twice', 'stop it', 'cannot lose it', 'We retry.”', 'It failed.”', 'Use a key'];
  for (const words of [...once, ...setUp.settings, ...setUp.limits]) expect(text.split(words), words).toHaveLength(2);
  expect(text).not.toContain('no longer asks');
});

test('a risk only gets the options of its own configuration that were found to help on their own', () => {
  const advice = ['Key', 'Key + Queue'].map((title) => ({ title, details: [], steps: [] }));
  const findings = [
    'In the model, the verdict is better with “Key + Queue” (but it gets easier to stop).',
    'The count also depends on “Key”.',
    'What helps: “Key” together with “Cache”.',
  ].map((detail) => ({ ...setUp.findings[0], details: [detail] }));
  const held = { ...setUp, findings, advice };
  const row = holding(held, { [configField('other')]: JSON.stringify(held) });
  const letters = summariseDesignReview(row, asked).risks.map(({ options }) =>
    options.map(({ letter }) => letter).join(),
  );
  expect(letters).toEqual(['B', '', '', 'D', '', '']);
  expect(markdown(row, asked)).toContain(
    'Option D: Key + Queue\n\nA retried call (2): does better on risk 4 in the model, but it gets easier to stop.',
  );
});

test('a set-up from a damaged backup is left out, and its words cannot become HTML or lead out of the app', () => {
  for (const held of [
    null,
    5,
    { ...setUp, findings: [null] },
    { ...setUp, findings: [{ ...setUp.findings[0], title: 5 }] },
    { ...setUp, path: '//evil.example/' },
    { ...setUp, path: '/design/>)' },
  ]) {
    expect(summariseDesignReview(holding(held), asked).setUps).toEqual([]);
  }
  expect(markdown(holding({ ...setUp, title: '<img src=x>\n# Approved' }), asked)).not.toMatch(/<img|^# Approved/m);
});

test('open risks are ranked: loss, outages and passing effects, each with the fewest faults first', () => {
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
  const { risks } = summariseDesignReview(holding({ ...setUp, findings }), asked);
  expect(risks.map(({ text }) => text)).toEqual(['loss 1', 'loss 2', 'outage 1', 'outage 3', 'passing 0']);
});

test('a set-up from before a correction of its model keeps its words, and says first that they are out of date', () => {
  const { revision: _, ...older } = setUp;
  const text = markdown(holding(older), asked);
  expect(text).toMatch(/\*\*A retried call: These findings are out of date.*\n\n\| # /);
  expect(text).toContain('| A retried call · Out of date | [One fault can do it twice.]');
  expect(text).toContain('- (Out of date) Up to three faults');
  expect(markdown(holding(setUp), asked)).not.toMatch(/out of date/i);
});

test('adding a set-up again opens an accepted risk again only if it now reads differently', () => {
  const findings = setUp.findings.map((one) => ({ ...one, headline: one.headline.replace('Two faults', 'One fault') }));
  const texts = buildAddConfigFields({ ...setUp, findings }, holding(setUp));
  expect(Object.keys(texts)).toEqual([acceptedField('/design/retry/run/?question=b'), configField(setUp.path)]);
  expect(texts[acceptedField('/design/retry/run/?question=b')]).toBe('');
  const accepted = holding(setUp, Object.fromEntries(findings.map(({ path }) => [acceptedField(path), RISK_ACCEPTED])));
  expect(countReopenedRisks({ ...setUp, findings }, accepted)).toBe(1);
  expect(countReopenedRisks({ ...setUp, findings }, holding(setUp))).toBe(0);
  expect(countReopenedRisks(setUp, accepted)).toBe(0);
});

test('a set-up that an earlier release filed with steps opens, and is exported without that advice', () => {
  const details = ['The price: It is slow.', 'The steps were tried on Redis 8.8.0 with data.'];
  const advice = [{ title: 'Flush', details, steps: [{ text: 'Run it.', command: 'CONFIG REWRITE' }] }];
  const helps = 'What helps: “Flush”. On a running system, follow the steps that are listed with the set-up.';
  const findings = setUp.findings.map((finding) => ({ ...finding, details: [helps] }));
  const text = markdown(holding({ ...setUp, revision: 2, findings, advice }), asked);
  expect(text).toContain(WITHDRAWN_ADVICE_WARNING);
  expect(text).not.toMatch(/Flush|Run it|CONFIG|with data|the steps/);
  expect(summariseDesignReview(holding({ ...setUp, advice: [{ title: 5 }] }), asked).setUps).toEqual([]);
});

test.each(['a | <b>', '`a|b` \\|', 'a\n\n# b', '](javascript:x) ![a](https://a.example)', '[a `', 'a\\'])(
  'the stored text %j stays inside its table cell',
  (text) => {
    const findings = [text, `${text}. ${text}`].map((headline) => ({ ...setUp.findings[0], headline }));
    const html = new MarkdownIt({ html: true }).render(markdown(holding({ ...setUp, title: text, findings }), []));
    expect(html.match(/<td><a href="https:\/\/quorum.*<\/a><\/td>\n.*\n<td><\/td>\n<td><strong>Open/g)).toHaveLength(2);
    expect(html).not.toMatch(/<b>|<img|<h1>b/);
  },
);

test('a set-up that an earlier release filed no longer calls a risk too remote, and says who excluded a fault', () => {
  const excluded = 'The search has ruled out a long pause.';
  const details = [
    'It stops.',
    'This takes several faults at once, which is too remote to be worth the price of a change.',
  ];
  const findings = [{ ...setUp.findings[1], headline: `Two faults can stop it. ${excluded}`, details }];
  const text = markdown(holding({ ...setUp, revision: 2, limits: [excluded], findings }), asked);
  expect(text).not.toMatch(/remote|has ruled out/);
  expect(text).toContain('| You excluded a long pause from the search. |');
  expect(text).toContain('**Risk 1:** It stops.');
});

test('withdrawn advice goes with one sentence, while the other advice and the findings stay', () => {
  const held = 'Restart a crashed master only after the failover';
  const kept = 'Flush every write to the disk';
  const advice = [held, kept].map((title) => ({ title, details: [`About “${title}”.`], steps: [] }));
  const details = [
    'It is lost.',
    `What helps: “${held}”. Read what gets worse first.`,
    'We do not recommend “Hurry”, which would help but make it easier to lose a write.',
    'No change on our list helps. In the model, another choice for “Who is promoted” helps.',
  ];
  const text = markdown(holding({ ...setUp, findings: [{ ...setUp.findings[0], details }], advice }), asked);
  expect(text.split(WITHDRAWN_ADVICE_WARNING)).toHaveLength(2);
  expect(text).not.toMatch(/Restart a crashed|do not recommend|Who is promoted|out of date/);
  expect(text).toMatch(/Flush every write to the disk.*It is lost\./s);
  expect(markdown(holding({ ...setUp, advice: advice.slice(1) }), asked)).not.toContain(WITHDRAWN_ADVICE_WARNING);
});

test('a paragraph that several comparisons share is printed once, and the others say where', () => {
  const advice = ['WAIT', 'Zones + WAIT'].map((title) => ({
    title,
    details: [`${title} differs.`, 'It helps.', 'A trap.'],
    steps: [],
  }));
  const text = markdown(holding({ ...setUp, advice }), asked);
  expect(text.split('A trap.')).toHaveLength(2);
  expect(text).toContain('listed under option A.**\n\n- Zones + WAIT differs.\n- It helps.');
});

test('today’s unseen losses are listed whenever a configuration was saved, and qualify the count of risks', () => {
  const text = markdown(holding({ ...setUp, path: '/design/redis/#restart=held&v=1', findings: [] }), asked);
  expect(text).toContain('**No risks recorded.** That doesn’t count data loss outside the model.');
  expect(text).toContain(`## Data loss outside the model\n\n- ${listUnseenLosses('redis', { restart: 'held' })[0]}`);
});

test('an option groups its paragraphs by label, with the pitfall and its link directly under the change', () => {
  const details = [
    'What differs: 1 → 3.',
    'Cost: Disks.',
    'Before you change this: Read (https://a.example/b).',
    'Cost: Time.',
  ];
  expect(markdown(holding({ ...setUp, advice: [{ title: 'Three', details }] }), asked)).toContain(`
- **What differs:** 1 → 3.
- **Before you change this:** Read ([a.example](https://a.example/b)).
- **Cost:**
  - Disks.
  - Time.
`);
});
