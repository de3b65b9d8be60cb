import type { SearchEntry, SearchFile } from '#content/compiled.ts';
import { listModuleSections, type Course, type CourseModule } from '../course.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { canMakeRevisionSheet } from '#content/lessons/summary.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import { offersDesignReviews } from './question-pages.ts';
import { listOutageTexts, normaliseOutages } from './normalise-outages.ts';

/** `words` are further words that lead to the page. */
const page = (path: string, title: string, about: string, words: string): SearchEntry => ({
  kind: 'page',
  title,
  path,
  words,
  about: '',
  texts: [about],
});

/** Pages that are not part of the course, but that people search for by name. */
const pages: readonly SearchEntry[] = [
  page(
    '/learn/',
    'Learn',
    'The whole course on one page.',
    'track path modules books papers start go deeper extra steps optional sections',
  ),
  page('/review/', 'Review', 'The cards that are due today.', 'cards flashcards due practise practice recall'),
  page(
    '/cards/',
    'Flashcards',
    'Browse, add, edit and cram cards.',
    'cards own new cram core practise browse deck tags suspend unsuspend put away bring back image picture blank gap',
  ),
  page(
    '/cards/import/',
    'Import cards',
    'Import a deck from Anki, Markdown, CSV or JSON.',
    'bring your decks apkg quizlet obsidian paste flashcards',
  ),
  page('/practise/questions/', 'Quiz and checks', 'Questions on what you’ve read.', 'mixed five drill topic one rule'),
  page('/concepts/', 'Key concepts', 'The main ideas and the glossary.', 'glossary terms words definitions'),
  page('/questions/', 'Questions to ask', 'The table of questions for any design.', 'your system design'),
  page(
    '/questions/review/',
    'Design review',
    'Apply the questions to your own system.',
    'own system answers export markdown',
  ),
  page('/you/notes/', 'Your notes', 'Your notes and bookmarks.', 'notes bookmarks markdown'),
  page(
    '/you/record/',
    'Course record',
    'Your sections and checks, on one page to print.',
    'certificate print summary finished complete end attempts',
  ),
  page(
    '/you/',
    'Progress',
    'What you’ve done and how well you know each concept.',
    'you progress memory forecast checks',
  ),
  page(
    '/you/settings/',
    'Settings',
    'Your pace, reading and backup.',
    'install offline reminder delete retention deadline ready date theme dark light mode text size licence sources calendar file unused images pictures',
  ),
  page('/you/settings/#backup', 'Backup', 'Back up your progress to a file, or restore it.', 'export save'),
  page('/you/sync/', 'Sync', 'Keep your progress in sync between devices.', 'phone laptop github s3 bucket'),
];

export function buildSearchFile(course: Course): SearchFile {
  const entries = [
    ...course.modules.flatMap((module) => moduleEntries(module, course)),
    ...conceptEntries(course),
    ...referenceEntries(course),
    ...puzzleEntries(course),
    ...recordEntries(course),
    ...questionEntries(course),
    ...whatIfEntries(course),
    ...designEntries(course),
    ...outageEntries(course),
    ...pages.filter(({ path }) => isOffered(path, course)),
  ];
  return { entries, synonyms: course.track.value.synonyms ?? [] };
}

function isOffered(path: string, course: Course): boolean {
  if (path === '/questions/review/') return offersDesignReviews(course);
  return path !== '/questions/' || course.questions.length > 0;
}

function moduleEntries(each: CourseModule, course: Course): readonly SearchEntry[] {
  const { module, sections, deeper, items } = each;
  const { id, title, topics, summary = '' } = module.value;
  const path = `/learn/${id}/`;
  const own: SearchEntry = {
    kind: 'module',
    title: `${id} ${title}`,
    path,
    words: wordsOf(topics),
    about: '',
    texts: [markupToPlainText(summary)],
  };
  const about = `The check at the end of module ${id}.`;
  const check = page(`/check/${id}/`, `Check: ${title}`, about, `${id} check test quiz exam`);
  const sheet = page(
    `/revise/${id}/`,
    `Revision sheet: ${title}`,
    `The summaries of all sections of module ${id}.`,
    `${id} revise summary takeaways cheat sheet`,
  );
  return [
    own,
    ...listModuleSections(each).map((section): SearchEntry => ({
      kind: 'section',
      title: section.value.title,
      path: `${path}${section.value.id}/`,
      keywords: [...(section.value.words ?? []), ...section.value.screens.map((screen) => screen.title)],
      words: wordsOf(
        course.concepts
          .filter(({ value }) => section.value.concepts.includes(value.id))
          .flatMap(({ value }) => [value.name, ...value.aliases]),
      ),
      about: deeper.includes(section) ? `${id} ${title} · deeper` : `${id} ${title}`,
    })),
    ...(canMakeRevisionSheet(sections.map(({ value }) => value)) ? [{ ...sheet, kind: 'sheet' } as const] : []),
    ...(items.length > 0 ? [{ ...check, kind: 'check' } as const] : []),
  ];
}

function conceptEntries(course: Course): readonly SearchEntry[] {
  return course.concepts.map(({ value: concept }) => ({
    kind: 'concept',
    title: concept.name,
    path: `/concepts/${concept.id}/`,
    keywords: concept.aliases,
    words: '',
    about: '',
  }));
}

/** These pages are found by every name that they explain, such as `matchIndex`. */
function referenceEntries({ referencePages }: Course): readonly SearchEntry[] {
  return referencePages.map(({ value: { protocol, name, state, messages, rules } }) => ({
    kind: 'reference',
    title: `${name}: state, messages and rules`,
    path: `/reference/${protocol}/`,
    words: wordsOf([
      ...state.flatMap(({ keeps }) => keeps.map((each) => each.name)),
      ...messages.flatMap((message) => [message.name, ...message.fields.map((field) => field.name)]),
      ...rules.flatMap((group) => [group.role, ...group.rules.map(({ text }) => text)]),
    ]),
    about: '',
    texts: ['What each node keeps, what it sends, and what it does when.'],
  }));
}

function puzzleEntries({ puzzles }: Course): readonly SearchEntry[] {
  const about = 'Control the network: reach the goal, or declare it impossible.';
  const list = page(
    '/puzzles/',
    'Puzzles',
    about,
    'play game goal proof impossible network faults fix repair solver solution',
  );
  const own = puzzles.map(({ value: puzzle }): SearchEntry => ({
    kind: 'puzzle',
    title: puzzle.title,
    path: `/puzzles/${puzzle.id}/`,
    words: wordsOf(['puzzle', ...puzzle.story, puzzle.rounds[0]?.rules ?? '', ...puzzle.rounds.map(({ ask }) => ask)]),
    about: '',
    texts: [markupToPlainText(puzzle.rounds[0]?.ask ?? '')],
  }));
  return own.length > 0 ? [list, ...own] : [];
}

function recordEntries({ records }: Course): readonly SearchEntry[] {
  const about = 'What etcd, PostgreSQL, Redis and ZooKeeper do when something fails.';
  const list = page(
    '/learn/records/',
    'Recorded on real servers',
    about,
    'seen recorded transcripts terminal commands try',
  );
  const own = records.map(({ value: { id, title, system, version, summary, words = [], steps } }): SearchEntry => ({
    kind: 'record',
    title,
    path: `/learn/records/${id}/`,
    keywords: words,
    words: wordsOf([system, ...steps.flatMap(({ output = [] }) => output)]),
    about: `${system} ${version}`,
    texts: [markupToPlainText(summary)],
  }));
  return own.length > 0 ? [list, ...own] : [];
}

function questionEntries(course: Course): readonly SearchEntry[] {
  return course.questions.map(({ value: question }) => ({
    kind: 'question',
    title: question.text,
    path: `/questions/#${question.id}`,
    words: wordsOf(question.examples),
    about: '',
    texts: [markupToPlainText(question.why)],
  }));
}

function whatIfEntries({ whatIfs }: Course): readonly SearchEntry[] {
  return whatIfs.map(({ value: { id, name, ask, why, protocol, seed } }) => ({
    kind: 'whatIf',
    title: name,
    path: `/lab/#${serialiseLabSettings({ protocol, seed, ask: id })}`,
    words: protocol,
    about: '',
    texts: [`${markupToPlainText(ask)} ${markupToPlainText(why)}`],
  }));
}

function designEntries({ designs }: Course): readonly SearchEntry[] {
  const about = 'Enter your own system’s settings and see what can go wrong.';
  const list = page('/design/', 'Test your design', about, 'try your design model checker configuration set-up faults');
  const own = designs.map(({ value: { id, title, summary, words, rules } }): SearchEntry => ({
    kind: 'design',
    title,
    path: `/design/${id}/`,
    keywords: words,
    words: '',
    about: '',
    texts: [summary, ...rules].map(markupToPlainText),
  }));
  return own.length > 0 ? [list, ...own] : [];
}

function outageEntries(course: Course): readonly SearchEntry[] {
  const list = page(
    '/outages/',
    'Real outages',
    'Published outages in which you are on call.',
    'incidents postmortems',
  );
  const own = normaliseOutages(course).map((outage): SearchEntry => ({
    kind: 'outage',
    title: outage.title,
    path: `/outages/${outage.id}/`,
    keywords: outage.words,
    words: 'incident outage postmortem',
    about: '',
    texts: listOutageTexts(outage).map(markupToPlainText),
  }));
  return own.length > 0 ? [list, ...own] : [];
}

const wordsOf = (texts: readonly string[]): string => [...extractMeaningfulWords(texts)].join(' ');
