import type { SearchEntry } from '#content/compiled.ts';
import { sectionsOf, type Course, type CourseModule } from '../course.ts';
import { plainText } from '#content/markup.ts';
import { blocksOf } from '#content/minutes.ts';
import { textsOfBlock } from '../paragraphs.ts';
import type { Section } from '#content/section.ts';
import { wordsByFrequency } from '../meaningful-words.ts';

/** `words` are further words that lead to the page. */
const page = (path: string, title: string, about: string, words: string): SearchEntry => ({
  kind: 'page',
  title,
  path,
  words,
  about,
});

/** Pages that are not part of the course, but that people search for by name. */
const pages: readonly SearchEntry[] = [
  page('/learn/', 'The track', 'The whole course on one page.', 'learn path modules books papers start'),
  page('/review/', 'Review', 'The cards that are due today.', 'cards flashcards due practise practice recall'),
  page('/cards/', 'Cards', 'Browse, add, edit and cram cards.', 'flashcards own new cram browse deck tags'),
  page('/concepts/', 'Concepts', 'The key concepts and the glossary.', 'glossary terms words definitions'),
  page('/questions/', 'Questions to ask', 'Questions for any design.', 'questions design'),
  page(
    '/questions/review/',
    'Design review',
    'Apply the questions to your own system.',
    'own system answers export markdown',
  ),
  page('/you/notes/', 'Your notes', 'Your notes and bookmarks.', 'notes bookmarks markdown'),
  page('/you/record/', 'Course record', 'A page to print once you have passed every check.', 'certificate print'),
  page('/you/', 'You', 'Your progress.', 'progress memory forecast checks'),
  page(
    '/you/settings/',
    'Settings',
    'Your pace, reading and backup.',
    'backup restore export delete retention ready date theme dark light mode text size licence sources',
  ),
];

export function searchEntries(course: Course): readonly SearchEntry[] {
  return [
    ...course.modules.flatMap((module) => moduleEntries(module, course)),
    ...conceptEntries(course),
    ...referenceEntries(course),
    ...puzzleEntries(course),
    ...recordEntries(course),
    ...questionEntries(course),
    ...pages,
  ];
}

function moduleEntries(each: CourseModule, course: Course): readonly SearchEntry[] {
  const { module, deeper, items } = each;
  const { id, title, topics, summary } = module.value;
  const path = `/learn/${id}/`;
  const own: SearchEntry = {
    kind: 'module',
    title: `${id} ${title}`,
    path,
    words: wordsOf([id, ...topics, summary]),
    about: plainText(summary),
  };
  const about = `The check at the end of module ${id}.`;
  const check = page(`/check/${id}/`, `Check: ${title}`, about, `${id} check test quiz exam`);
  return [
    own,
    ...sectionsOf(each).map((section): SearchEntry => ({
      kind: 'section',
      title: section.value.title,
      path: `${path}${section.value.id}/`,
      keywords: wordsOf([...(section.value.words ?? []), ...section.value.concepts]),
      words: wordsOf(textsOf(section.value, course)),
      headings: section.value.screens.map((screen) => screen.title),
      about: deeper.includes(section) ? `${id} ${title} · deeper` : `${id} ${title}`,
    })),
    ...(items.length > 0 ? [check] : []),
  ];
}

function textsOf(section: Section, course: Course): readonly string[] {
  const concepts = course.concepts.filter((concept) => section.concepts.includes(concept.value.id));
  return [
    ...section.screens.map((screen) => screen.title),
    ...concepts.flatMap((concept) => [concept.value.name, ...concept.value.aliases]),
    ...blocksOf(section).flatMap((block) => (block.kind === 'figure' ? [] : textsOfBlock(block))),
  ];
}

function conceptEntries(course: Course): readonly SearchEntry[] {
  return course.concepts.map(({ value: concept }) => ({
    kind: 'concept',
    title: concept.name,
    path: `/concepts/${concept.id}/`,
    keywords: wordsOf(concept.aliases),
    words: wordsOf([concept.meaning]),
    about: plainText(concept.meaning),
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
    about: 'What each node keeps, what it sends, and what it does when.',
  }));
}

function puzzleEntries({ puzzles }: Course): readonly SearchEntry[] {
  const about = 'Be the network: reach the goal, or say that it cannot be done.';
  const list = page('/puzzles/', 'Puzzles', about, 'play game goal proof impossible network faults');
  const own = puzzles.map(({ value: puzzle }): SearchEntry => ({
    kind: 'puzzle',
    title: puzzle.title,
    path: `/puzzles/${puzzle.id}/`,
    words: wordsOf(['puzzle', ...puzzle.story, puzzle.rounds[0]?.rules ?? '', ...puzzle.rounds.map(({ ask }) => ask)]),
    about: plainText(puzzle.rounds[0]?.ask ?? ''),
  }));
  return own.length > 0 ? [list, ...own] : [];
}

function recordEntries({ records }: Course): readonly SearchEntry[] {
  const list: SearchEntry = {
    kind: 'page',
    title: 'Seen on real servers',
    path: '/learn/records/',
    words: 'etcd postgresql postgres redis zookeeper recorded transcripts terminal commands try',
    about: 'What etcd, PostgreSQL, Redis and ZooKeeper do when something fails.',
  };
  const own = records.map(({ value: { id, title, system, version, summary, words = [], steps } }): SearchEntry => ({
    kind: 'record',
    title,
    path: `/learn/records/${id}/`,
    keywords: wordsOf(words),
    words: wordsOf([system, summary, ...steps.flatMap(({ output = [] }) => output)]),
    about: `Seen on ${system} ${version}`,
  }));
  return own.length > 0 ? [list, ...own] : [];
}

function questionEntries(course: Course): readonly SearchEntry[] {
  return course.questions.map(({ value: question }) => ({
    kind: 'question',
    title: question.text,
    path: `/questions/#${question.id}`,
    words: wordsOf([question.why, ...question.examples]),
    about: plainText(question.why),
  }));
}

const wordsOf = (texts: readonly string[]): string => wordsByFrequency(texts).join(' ');
