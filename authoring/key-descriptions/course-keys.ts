import type { KeyDescriptions } from './describe-keys.ts';

/** The keys that mean the same everywhere, and those of the track, its modules and its lists. */
export const courseKeys: KeyDescriptions = {
  '*': {
    $schema: 'The path of this schema, for editors. The app ignores it.',
    id: 'A permanent name of lower-case words joined by dashes. It says what it names, and never a position.',
    rev: 'The revision as major.minor, 1.0 by default. The release command raises the minor part after an edit. Raise the major part if learners should start again.',
    revReason: 'Why the last major edit was made, in words for learners. Required if the major revision is above 1.',
    kind: 'Which kind of thing this is. It decides which other keys belong here.',
    title: 'The heading that learners see, without markup.',
    name: 'The name that learners see, without markup.',
    text: 'The text that learners read. It may have **bold**, *italic*, `code`, [words](concept:id), [words](https://…) and [@source-id].',
    module: 'The id of the module that this belongs to, such as 5.1.',
    objective: 'The id of the objective in module.json that this tests.',
    concept: 'The id of the concept that this is about.',
    concepts: 'The ids of the concepts that this is about.',
    teaches: 'The block that teaches the answer, as section-id#block-id or concept/concept-id#paragraph-id.',
    source: 'The id of a source in sources/.',
    sources: 'The ids of the sources that support this.',
    records: 'The ids of the runs on real servers that support this.',
    words: 'What people type into the search when they have this problem, but do not know its terms yet.',
    prompt: 'The question that learners see.',
    options: 'The answers to choose from.',
    isRight: 'Set it to true if this option is right.',
    answer: 'The id of the right option.',
    why: 'Why this is right, or which misconception makes it look right. It is shown after the answer.',
    question: 'The id of a question in questions.json.',
    least: 'The smallest number that is allowed.',
    most: 'The largest number that is allowed.',
  },
  'track.json': {
    subtitle: 'A few words that are shown below the title.',
    subject: 'Completes “a course on …” in titles and descriptions. The default is the title.',
    appName: 'The name under the icon of the installed app. The default is Quorum.',
    reportTo: 'Where learners send their reports of mistakes: an address that begins with https:// or mailto:.',
    hues: 'Accent colours for the modules, beside the built-in amber, indigo and teal.',
    opening: 'The paragraphs under “About this course”.',
    difficulties: 'What makes the subject hard, with a name and a text for each difficulty.',
    exactly: 'Paragraphs that describe the difficulties more precisely.',
    path: 'The order of the modules, and what stands before and after them.',
    leadsTo: 'What learners can study after this course.',
    books: 'The books that the course recommends.',
    papers: 'The papers that the course recommends.',
    recap: 'What the course builds on.',
    recapTitle: 'The heading above the recap. The default is “What it builds on”.',
    recapIntro: 'A line below the heading of the recap.',
    questionsIntro: 'The paragraph that opens the page of the questions to ask.',
    quote: 'The quotation at the end of the course’s page.',
    hook: 'The question that first-time visitors see.',
  },
  hues: {
    light: 'The colour in the light theme, as #rrggbb. It must be dark enough for text.',
    dark: 'The colour in the dark theme, as #rrggbb. It must be light enough for text.',
  },
  path: {
    start: 'The words above the first module.',
    modules: 'The ids of the modules, in the order in which they are taught.',
    end: 'The goal, which is shown below the last module.',
  },
  leadsTo: {
    isOnPath: 'Whether it is also named at the end of the path.',
  },
  quote: {
    text: 'The quoted words, without markup.',
    by: 'Who said it.',
  },
  hook: {
    startsAt: 'The id of the section of the first module with which learners go on.',
  },
  'module.json': {
    id: 'The module’s number as it is printed, such as 5.1. Its folder has the same name.',
    hue: 'The accent colour: amber, indigo, teal, or the id of one of the hues in track.json.',
    status:
      'A complete module can be read and must follow every rule. An outline only shows objectives, topics and concepts.',
    minutes:
      'The planned reading time. An outline shows the middle of this range, and a complete module its computed minutes.',
    amounts:
      'How much content the module must have. With this key, the check also enforces the minutes and the length of figures.',
    summary: 'What the module is about, in a few sentences.',
    topics: 'The topics that the module’s box on the learning path shows.',
    covers: 'The topics that its sections must cover together.',
    objectives:
      'What learners can do afterwards. Each objective begins with a verb for something that can be observed.',
    sections: 'The ids of the core sections, in reading order.',
    deeper: 'The ids of the optional sections. The check does not ask about them.',
    openingCase: 'The story with which the module begins.',
    mistakes: 'Things that people often say, with what is true instead.',
    didYouKnow: 'Short facts beside the main line of the module.',
    takeaways: 'What to remember of the module.',
    furtherReading: 'Sources to go on with, each with a reason to read it.',
    questions: 'The ids of the questions to ask that belong to this module.',
  },
  amounts: {
    sections: 'The number of core sections.',
    words: 'The words of running text in the core, with the opening case.',
    deeper: 'The number of deeper sections.',
    cards: 'The number of cards, in the core and in the deeper sections.',
    items: 'The number of questions in the bank of the check.',
    ownWords: 'The number of questions in the core that readers answer in their own words.',
  },
  mistakes: {
    said: 'The mistaken statement.',
    instead: 'What is true instead.',
  },
  'concepts.json': {
    concepts: 'The concepts in this file. They may be spread over files in any way.',
  },
  concepts: {
    isKey: 'Whether this is one of the key concepts, whose progress the course shows.',
    meaning: 'The definition in the table of concepts and in the glossary.',
    explanation: 'Paragraphs that make the meaning precise. A card may refer to one of them.',
    lookAlikes: 'Concepts that are often confused with this one. Reviews mix their cards.',
    below: 'The id of the key concept that this one belongs to. Key concepts have none.',
    aliases: 'Other names that the search should find.',
  },
  lookAlikes: {
    concept: 'The id of the other concept.',
    difference: 'How the two differ.',
  },
  'questions.json': {
    questions: 'The questions that learners can ask about their own work.',
  },
  questions: {
    text: 'The question itself, without markup.',
    why: 'The principle behind the question.',
    examples: 'Cases in which the question matters.',
    traps: 'Answers that sound good and are not.',
    links: 'The places in the course that teach the question.',
  },
  'worked-examples.json': {
    workedExamples: 'Finished design reviews, to read before writing one’s own.',
  },
  workedExamples: {
    system: 'What the system does and what it depends on, in two or three sentences.',
    answers: 'One answer to each of the questions to ask, in their order and with 40 to 70 words.',
  },
  'drills.json': {
    drills: 'The families of drills that this course uses, in the order in which it teaches their rules.',
  },
  drills: {
    id: 'The id of a family in src/drills/catalog.ts.',
    cards: 'The ids of the cards whose rule the drills apply. The first one returns the next day after a miss.',
  },
  'sources.json': {
    sources: 'The sources in this file, sorted by id.',
  },
  sources: {
    author: 'Who wrote it.',
    year: 'The year in which it was published.',
    kind: 'What sort of publication it is.',
    url: 'Where it can be read.',
    checked: 'The day on which the facts were last checked against it, as YYYY-MM-DD.',
    provenance:
      'It is primary if it comes from the people who did the work, and secondary if others report it or the original could not be reached.',
    note: 'How the source was checked, if not by reading it.',
  },
  'tombstones.json': {
    tombstones: 'The ids that were released and then removed. They must never be used again.',
  },
  tombstones: {
    kind: 'What the id stood for.',
    reason: 'Why it was removed.',
  },
};
