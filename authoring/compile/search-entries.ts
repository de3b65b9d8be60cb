import type { KeyConceptSummary, SearchEntry, SearchFile } from '#content/compiled.ts';
import { listModuleSections, type Course, type CourseModule } from '../course.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { canMakeRevisionSheet } from '#content/lessons/summary.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { countExamItems } from '#study/assessment/quiz-size.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import { offersDesignReviews } from './question-pages.ts';
import { listOutageTexts, normaliseOutages } from './normalise-outages.ts';

/** Creates the search entry for a page. `words` holds extra search terms, separated by spaces. */
const createPageEntry = (path: string, title: string, description: string, words: string): SearchEntry => ({
  kind: 'page',
  title,
  path,
  words,
  about: '',
  texts: [description],
});

/** App pages that aren't part of the course, but that learners search for by name. */
const appPageEntries: readonly SearchEntry[] = [
  createPageEntry(
    '/learn/',
    'Learn',
    'The whole course on one page.',
    'track path modules books papers start go deeper extra steps optional sections',
  ),
  createPageEntry(
    '/review/',
    'Review',
    'The cards that are due today.',
    'cards flashcards due practise practice recall',
  ),
  createPageEntry(
    '/cards/',
    'Flashcards',
    'Browse, add, edit and cram cards.',
    'cards own new cram core practise browse deck tags suspend unsuspend image picture blank gap',
  ),
  createPageEntry(
    '/cards/import/',
    'Import cards',
    'Import a deck from Anki, Markdown, CSV or JSON.',
    'decks apkg quizlet obsidian paste flashcards',
  ),
  createPageEntry(
    '/practise/questions/',
    'Checks and quizzes',
    'Questions on what you’ve read.',
    'mixed quiz drill topic',
  ),
  createPageEntry(
    '/concepts/',
    'Key concepts',
    'The key concepts and the glossary.',
    'glossary terms words definitions',
  ),
  createPageEntry('/questions/', 'Questions to ask', 'The table of questions for any design.', 'your system design'),
  createPageEntry('/questions/cases/', 'Cases', 'Find what breaks a design.', 'spot the flaw practise'),
  createPageEntry(
    '/questions/review/',
    'Design review',
    'Apply the questions to your own system.',
    'own system answers export markdown',
  ),
  createPageEntry('/you/notes/', 'Your notes', 'Your notes and bookmarks.', 'notes bookmarks markdown'),
  createPageEntry(
    '/you/record/',
    'Course record',
    'Your sections and checks, on one page to print.',
    'certificate print summary finished complete end attempts',
  ),
  createPageEntry(
    '/you/',
    'Progress',
    'What you’ve done and how well you know each concept.',
    'progress memory forecast checks',
  ),
  createPageEntry(
    '/you/settings/',
    'Settings',
    'Your pace, reading and backup.',
    'install offline reminder delete retention deadline ready date theme dark light mode text size licence sources calendar file unused images pictures',
  ),
  createPageEntry('/you/settings/#backup', 'Backup', 'Back up your progress to a file, or restore it.', 'export save'),
  createPageEntry('/you/sync/', 'Sync', 'Keep your progress in sync between devices.', 'phone laptop github s3 bucket'),
];

export function buildSearchFile(course: Course, keyConcepts: readonly KeyConceptSummary[]): SearchFile {
  const entries = [
    ...course.modules.flatMap((module) => buildModuleEntries(module, course)),
    ...buildConceptEntries(course),
    ...buildQuizEntries(keyConcepts),
    ...buildReferenceEntries(course),
    ...buildPuzzleEntries(course),
    ...buildRecordEntries(course),
    ...buildQuestionEntries(course),
    ...buildWhatIfEntries(course),
    ...buildDesignEntries(course),
    ...buildOutageEntries(course),
    ...appPageEntries.filter(({ path }) => isPageAvailable(path, course)),
  ];
  return { entries, synonyms: course.track.value.synonyms ?? [] };
}

/** The three "Questions to ask" pages only exist in some courses. Every other app page is always available. */
function isPageAvailable(path: string, course: Course): boolean {
  if (path === '/questions/review/') return offersDesignReviews(course);
  if (path === '/questions/cases/') return course.cases.length > 0;
  return path !== '/questions/' || course.questions.length > 0;
}

/** Returns entries for the module and its sections, and for its revision sheet and check if it has them. */
function buildModuleEntries(courseModule: CourseModule, course: Course): readonly SearchEntry[] {
  const { module, sections, deeper, items } = courseModule;
  const { id, title, topics, summary = '' } = module.value;
  const path = `/learn/${id}/`;
  const moduleEntry: SearchEntry = {
    kind: 'module',
    title: `${id} ${title}`,
    path,
    words: toSearchWords(topics),
    about: '',
    texts: [markupToPlainText(summary)],
  };
  const description = `The check at the end of module ${id}.`;
  const checkEntry = createPageEntry(`/check/${id}/`, `Check: ${title}`, description, `${id} check test quiz exam`);
  const sheetEntry = createPageEntry(
    `/revise/${id}/`,
    `Revision sheet: ${title}`,
    `The summaries of all sections of module ${id}.`,
    `${id} revise summary takeaways cheat sheet`,
  );
  return [
    moduleEntry,
    ...listModuleSections(courseModule).map((section): SearchEntry => ({
      kind: 'section',
      title: section.value.title,
      path: `${path}${section.value.id}/`,
      keywords: [...(section.value.words ?? []), ...section.value.screens.map((screen) => screen.title)],
      words: toSearchWords(
        course.concepts
          .filter(({ value }) => section.value.concepts.includes(value.id))
          .flatMap(({ value }) => [value.name, ...value.aliases]),
      ),
      about: deeper.includes(section) ? `${id} ${title} · deeper` : `${id} ${title}`,
    })),
    ...(canMakeRevisionSheet(sections.map(({ value }) => value)) ? [{ ...sheetEntry, kind: 'sheet' } as const] : []),
    ...(items.length > 0 ? [{ ...checkEntry, kind: 'check' } as const] : []),
  ];
}

function buildConceptEntries(course: Course): readonly SearchEntry[] {
  return course.concepts.map(({ value: concept }) => ({
    kind: 'concept',
    title: concept.name,
    path: `/concepts/${concept.id}/`,
    keywords: concept.aliases,
    words: '',
    about: '',
  }));
}

/** Returns entries for the concepts' quizzes and the exam. */
function buildQuizEntries(keyConcepts: readonly KeyConceptSummary[]): readonly SearchEntry[] {
  const entries = keyConcepts
    .filter(({ hasQuiz }) => hasQuiz)
    .map(({ id, name }): SearchEntry => ({
      ...createPageEntry(`/quiz/${id}/`, `${name} quiz`, 'Five questions.', ''),
      kind: 'quiz',
    }));
  const examEntry = createPageEntry('/exam/', 'Final exam', 'Covers the whole course.', '');
  return countExamItems(keyConcepts) > 0 ? [...entries, examEntry] : entries;
}

/** A reference page matches every identifier that it explains, such as `matchIndex`. */
function buildReferenceEntries({ referencePages }: Course): readonly SearchEntry[] {
  return referencePages.map(({ value: { protocol, name, state, messages, rules } }) => ({
    kind: 'reference',
    title: `${name}: state, messages and rules`,
    path: `/reference/${protocol}/`,
    words: toSearchWords([
      ...state.flatMap(({ keeps }) => keeps.map((variable) => variable.name)),
      ...messages.flatMap((message) => [message.name, ...message.fields.map((field) => field.name)]),
      ...rules.flatMap((group) => [group.role, ...group.rules.map(({ text }) => text)]),
    ]),
    about: '',
    texts: ['What each node keeps, what it sends, and what it does when.'],
  }));
}

function buildPuzzleEntries({ puzzles }: Course): readonly SearchEntry[] {
  const description = 'Control the network: reach the goal, or declare it impossible.';
  const listPageEntry = createPageEntry(
    '/puzzles/',
    'Puzzles',
    description,
    'play game goal proof impossible network faults fix repair solver solution',
  );
  const entries = puzzles.map(({ value: puzzle }): SearchEntry => ({
    kind: 'puzzle',
    title: puzzle.title,
    path: `/puzzles/${puzzle.id}/`,
    words: toSearchWords([
      'puzzle',
      ...puzzle.story,
      puzzle.rounds[0]?.rules ?? '',
      ...puzzle.rounds.map(({ ask }) => ask),
    ]),
    about: '',
    texts: [markupToPlainText(puzzle.rounds[0]?.ask ?? '')],
  }));
  return entries.length > 0 ? [listPageEntry, ...entries] : [];
}

function buildRecordEntries({ records }: Course): readonly SearchEntry[] {
  const description = 'What etcd, PostgreSQL, Redis and ZooKeeper do when something fails.';
  const listPageEntry = createPageEntry(
    '/learn/records/',
    'Recorded on real servers',
    description,
    'seen recorded transcripts terminal commands try',
  );
  const entries = records.map(({ value: { id, title, system, version, summary, words = [], steps } }): SearchEntry => ({
    kind: 'record',
    title,
    path: `/learn/records/${id}/`,
    keywords: words,
    words: toSearchWords([system, ...steps.flatMap(({ output = [] }) => output)]),
    about: `${system} ${version}`,
    texts: [markupToPlainText(summary)],
  }));
  return entries.length > 0 ? [listPageEntry, ...entries] : [];
}

function buildQuestionEntries(course: Course): readonly SearchEntry[] {
  return course.questions.map(({ value: question }) => ({
    kind: 'question',
    title: question.text,
    path: `/questions/#${question.id}`,
    words: toSearchWords(question.examples),
    about: '',
    texts: [markupToPlainText(question.why)],
  }));
}

function buildWhatIfEntries({ whatIfs }: Course): readonly SearchEntry[] {
  return whatIfs.map(({ value: { id, name, ask, why, protocol, seed } }) => ({
    kind: 'whatIf',
    title: name,
    path: `/lab/#${serialiseLabSettings({ protocol, seed, ask: id })}`,
    words: protocol,
    about: '',
    texts: [`${markupToPlainText(ask)} ${markupToPlainText(why)}`],
  }));
}

function buildDesignEntries({ designs }: Course): readonly SearchEntry[] {
  const description = 'Enter your own system’s settings and see what can go wrong.';
  const listPageEntry = createPageEntry(
    '/design/',
    'Test your design',
    description,
    'try your design model checker configuration set-up faults',
  );
  const entries = designs.map(({ value: { id, title, summary, words, rules } }): SearchEntry => ({
    kind: 'design',
    title,
    path: `/design/${id}/`,
    keywords: words,
    words: '',
    about: '',
    texts: [summary, ...rules].map(markupToPlainText),
  }));
  return entries.length > 0 ? [listPageEntry, ...entries] : [];
}

function buildOutageEntries(course: Course): readonly SearchEntry[] {
  const listPageEntry = createPageEntry(
    '/outages/',
    'Real outages',
    'Published outages in which you are on call.',
    'incidents postmortems',
  );
  const entries = normaliseOutages(course).map((outage): SearchEntry => ({
    kind: 'outage',
    title: outage.title,
    path: `/outages/${outage.id}/`,
    keywords: outage.words,
    words: 'incident outage postmortem',
    about: '',
    texts: listOutageTexts(outage).map(markupToPlainText),
  }));
  return entries.length > 0 ? [listPageEntry, ...entries] : [];
}

const toSearchWords = (texts: readonly string[]): string => [...extractMeaningfulWords(texts)].join(' ');
