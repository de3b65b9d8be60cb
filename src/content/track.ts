/**
 * The schemas for the course as a whole (the *track*), for its modules, and for its "Questions to ask", which learners
 * apply to their own systems. The `describe` strings are help text for authors. In them, "the content check" is the
 * linter, and a module's "check" is its exam.
 */
import * as z from 'zod';
import { drawing } from './figures/drawing.ts';
import { run } from './figures/figure.ts';
import { markup, moduleId, paragraphRef, revisionKeys, schemaKey, slug } from './ids.ts';
import { frames } from './lessons/section.ts';
import { sharedKeys } from './shared-keys.ts';

const namedText = z.strictObject({ id: sharedKeys.id, name: sharedKeys.name, text: sharedKeys.text });
/** The allowed range for an amount of content. */
const countRange = z
  .strictObject({
    least: z.int().min(0).describe('The smallest number that is allowed.'),
    most: z.int().min(0).optional().describe('The largest number that is allowed.'),
  })
  .optional();
const colour = z.string().regex(/^#[0-9a-fA-F]{6}$/, 'a colour is written as #rrggbb');
const recommendedReading = z.strictObject({ source: sharedKeys.source, text: sharedKeys.text });
const updateNote = z.strictObject({
  id: slug.describe('Devices remember a dismissed note by this id, so keep it when you only reword the note.'),
  text: markup.describe('What has changed for someone who is already taking the course, in two or three sentences.'),
});
const defaultPath = { start: 'Start', modules: [], end: 'Finished' };

/** The schema for `track.json`: the course's front page, and everything else that doesn't belong to a module. */
export const track = z.strictObject({
  ...schemaKey,
  // Unlike other IDs, this one may use any alphabet, so that it can match the key in the course's existing backups.
  id: z
    .string()
    .regex(/^[\p{Ll}\p{Lm}\p{Lo}\p{N}-]+$/u, 'an id is lower-case words joined by dashes')
    .describe(
      'Identifies the course. Learners’ progress, backups and sync are stored under it, so give each course its own and never change it.',
    ),
  title: sharedKeys.title,
  subtitle: z.string().optional().describe('A few words that are shown below the title.'),
  subject: z
    .string()
    .optional()
    .describe('Completes “a course on …” in titles and descriptions. The default is the title.'),
  appName: z
    .string()
    .min(1)
    .optional()
    .describe(
      'The name under the icon of the installed app. The default is Quorum, and the screens say Quorum regardless.',
    ),
  reportTo: z
    .string()
    .regex(/^(https:\/\/[^\s/?#]+\S*|mailto:[^\s@]+@[^\s@]+)$/, 'an address begins with https:// or mailto:')
    .refine((url) => z.url().safeParse(url).success, 'this is not a valid address')
    .optional()
    .describe('Where learners send reports of mistakes: a URL that begins with https:// or mailto:.'),
  updateNotes: z
    .array(updateNote)
    .optional()
    .describe(
      'What each update has changed, newest first. Today shows a returning learner the notes that were added since they started and that they haven’t dismissed.',
    ),
  isStrict: z
    .boolean()
    .optional()
    .describe(
      'If true, the content check also enforces the house style of Quorum’s own course: wording, sources, fair questions and the parts of each page. House style never stops a build.',
    ),
  hues: z
    .array(
      z.strictObject({
        id: sharedKeys.id,
        light: colour.describe('The colour in the light theme, as #rrggbb. It must be dark enough for text.'),
        dark: colour.describe('The colour in the dark theme, as #rrggbb. It must be light enough for text.'),
      }),
    )
    .optional()
    .describe('Accent colours for the modules, in addition to the built-in amber, indigo, teal and plum.'),
  opening: z.array(markup).default([]).describe('The paragraphs under “About this course”.'),
  difficulties: z
    .array(namedText)
    .default([])
    .describe('What makes the subject hard, with a name and a text for each difficulty.'),
  exactly: z.array(markup).default([]).describe('Paragraphs that describe the difficulties more precisely.'),
  path: z
    .strictObject({
      start: z.string().default(defaultPath.start).describe('The text above the first module.'),
      modules: z
        .array(moduleId)
        .default([])
        .describe(
          'The ids of the modules, in the order in which they are taught. By default, they follow their numbers.',
        ),
      end: z
        .string()
        .default(defaultPath.end)
        .describe('The text below the last module. It’s also shown to a learner who has passed every check.'),
      note: z
        .string()
        .optional()
        .describe(
          'A sentence below the module covers, for example about their numbers. It disappears once the learner has passed a check.',
        ),
    })
    .default(defaultPath)
    .describe('The order of the modules, and what appears before and after them.'),
  conceptOrder: z
    .array(slug)
    .optional()
    .describe(
      'The ids of the key concepts, in the order in which each module lists them. Any that are left out come last.',
    ),
  leadsTo: z
    .array(
      z.strictObject({
        ...namedText.shape,
        builds: markup.optional().describe('A few sentences on how it builds on this course.'),
        isOnPath: z.boolean().describe('Whether it is also mentioned at the end of the path.'),
      }),
    )
    .default([])
    .describe('What learners can study after this course.'),
  books: z.array(recommendedReading).default([]).describe('The books that the course recommends.'),
  papers: z.array(recommendedReading).default([]).describe('The papers that the course recommends.'),
  recap: z.array(namedText).default([]).describe('What the course builds on.'),
  recapTitle: z.string().optional().describe('The heading above the recap. The default is “Prerequisites”.'),
  recapIntro: markup.optional().describe('A line below the heading of the recap.'),
  closingSection: slug
    .optional()
    .describe(
      'The id of a deeper section that uses the questions to ask. It follows the last core section, and ends with their table.',
    ),
  questionsIntro: markup
    .optional()
    .describe('The paragraph that opens the page of the questions to ask. The default is a general sentence.'),
  whatCanFail: z
    .array(markup)
    .min(1)
    .optional()
    .describe(
      'The assumptions that all cases share, one to a line. Every case shows them behind “What can fail?” It’s required if the course has cases.',
    ),
  synonyms: z
    .array(z.array(z.string().min(1)).min(2))
    .optional()
    .describe('Groups of expressions that the search treats as the same, such as “node” and “server”.'),
  quote: z
    .strictObject({
      text: z.string().describe('The quoted words, without markup.'),
      by: z.string().describe('Who said it.'),
      source: sharedKeys.source,
    })
    .optional()
    .describe('The quotation under “About this course”.'),
  hook: z
    .strictObject({
      drawing: drawing.optional(),
      prompt: sharedKeys.prompt,
      options: z
        .array(
          z.strictObject({
            id: sharedKeys.id,
            text: sharedKeys.text,
            why: sharedKeys.why,
            isRight: sharedKeys.isRight,
            drawing: drawing
              .optional()
              .describe('What would happen after this wrong answer. It replaces the question’s drawing.'),
          }),
        )
        .length(3)
        .describe('The answers to choose from.'),
      run,
      outcome: markup.describe('What the run has shown, in two or three sentences.'),
      startsAt: slug.describe('The id of the section in the first module that learners continue with.'),
      goesDeeperIn: slug
        .optional()
        .describe(
          'The id of a deeper section on the same topic. After the course, the other sections are offered first.',
        ),
    })
    .optional()
    .describe(
      'The question that first-time visitors see. It stays open after a wrong answer, so the why of a wrong option must not give the right one away.',
    ),
});

/** The schema for a module's `module.json`. */
export const moduleFile = z.strictObject({
  ...schemaKey,
  id: moduleId.describe('The module’s number as it is printed, such as 5.1. Its folder has the same name.'),
  title: sharedKeys.title,
  hue: slug
    .default('indigo')
    .describe('The accent colour: amber, indigo, teal, plum, or the id of one of the hues in track.json.'),
  cover: drawing.optional().describe('A wide drawing that represents the module.'),
  status: z
    .enum(['complete', 'outline'])
    .default('complete')
    .describe('A complete module can be read and has a check. An outline only shows objectives, topics and concepts.'),
  // An estimate rather than a limit. The linter ignores `least`, and only compares the reading time with `most` if
  // `amounts.minutesWithExercises` is set.
  minutes: z
    .strictObject({
      least: z.int().describe('The smallest number that is allowed.'),
      most: z.int().describe('The largest number that is allowed.'),
    })
    .default({ least: 0, most: 0 })
    .describe(
      'The planned reading time. An outline shows the middle of this range, and a complete module its computed times.',
    ),
  // Size targets. The linter warns about counts outside these ranges, and about wordy figures.
  amounts: z
    .strictObject({
      sections: countRange.describe('The number of core sections.'),
      words: countRange.describe(
        'The word count of the core’s running text that isn’t collapsed, including the opening case.',
      ),
      wordsOfParagraph: countRange.describe('How many words each paragraph, list entry and caption of the core has.'),
      deeper: countRange.describe('The number of deeper sections.'),
      cards: countRange.describe('The number of cards, in the core and in the deeper sections.'),
      items: countRange.describe('The number of questions in the check’s question bank.'),
      ownWords: countRange.describe('The number of questions in the core that learners answer in their own words.'),
      minutesWithExercises: countRange.describe(
        'The computed time of the core with its questions, predictions, code and cards. With this key, the reading time should not be above the planned minutes either.',
      ),
    })
    .optional()
    .describe(
      'How much content the module should have. The check warns about any other amount, and about long figures.',
    ),
  summary: markup.optional().describe('What the module is about, in a few sentences.'),
  topics: z.array(z.string()).default([]).describe('The topics that the module’s box on the learning path shows.'),
  covers: z
    .array(z.strictObject({ id: sharedKeys.id, name: sharedKeys.name }))
    .default([])
    .describe('The topics that its sections must cover together.'),
  objectives: z
    .array(z.strictObject({ id: sharedKeys.id, text: sharedKeys.text }))
    .default([])
    .describe('What learners can do afterwards. Each objective begins with a verb for something that can be observed.'),
  sections: z.array(slug).describe('The ids of the core sections, in reading order.'),
  deeper: z.array(slug).optional().describe('The ids of the optional sections. The check does not ask about them.'),
  // If the first section is made of steps, its lesson doesn't show this field, but the module's overview does.
  openingCase: z
    .strictObject({
      title: sharedKeys.title,
      frames: frames.optional().describe('A story in two to five pictures, each with a caption.'),
      text: z
        .array(markup)
        .min(1)
        .describe('The paragraphs of the story. Cite its source in one of them, as [@source-id].'),
    })
    .optional()
    .describe(
      'The module’s opening story. If the first section is made of steps, it tells the story in its own steps. In a text section, the story appears above the first screen, or on its own screen if it has frames.',
    ),
  mistakes: z
    .array(
      z.strictObject({
        id: sharedKeys.id,
        said: markup.describe('The mistaken statement.'),
        instead: markup.describe('What is true instead.'),
      }),
    )
    .optional()
    .describe('Things that people often say, with what is true instead.'),
  didYouKnow: z
    .array(z.strictObject({ id: sharedKeys.id, text: sharedKeys.text }))
    .optional()
    .describe('Short facts that are asides to the module’s main content.'),
  takeaways: z
    .array(z.strictObject({ id: sharedKeys.id, text: sharedKeys.text }))
    .optional()
    .describe('What to remember from the module, unless the summaries of its sections make a revision sheet.'),
  furtherReading: z
    .array(recommendedReading)
    .optional()
    .describe('Sources for further reading, each with a reason to read it.'),
  questions: z.array(slug).default([]).describe('The ids of the questions to ask that belong to this module.'),
});

const trapWithId = z.strictObject({
  id: z
    .string()
    .regex(/^[a-z0-9-]+$/)
    .describe('Design reviews store their ticks under this id, so keep it when you reword the trap.'),
  text: markup.describe('The answer in quotation marks, and what is wrong with it.'),
});

/**
 * A trap is an answer that sounds good but isn't. If it's written as a plain string, its ID is the string's checksum.
 */
export const trap = z.union([markup, trapWithId]);

/** One of the "Questions to ask", which learners apply to their own systems. It isn't a check question. */
export const question = z.strictObject({
  id: sharedKeys.id,
  ...revisionKeys,
  text: z.string().describe('The question itself, without markup. An example is “What if this call fails?”'),
  why: markup.describe('The principle behind the question, such as “Design for partial failure”.'),
  section: slug.optional().describe('The id of the section whose ending introduces the question to the learner.'),
  examples: z.array(markup).default([]).describe('Cases in which the question matters.'),
  traps: z
    .array(trap)
    .default([])
    .describe('Answers that sound good and are not. A design review asks about each of them.'),
  // For example, `pause` (a kind of fault), `staleRead` (a harm) or `lock/lostWrite` (one question of one model).
  findings: z
    .array(z.string().min(1))
    .optional()
    .describe(
      'Which design model findings a review links to from this question: kinds of fault, `model/question`, or harms.',
    ),
  links: z
    .array(
      z.strictObject({
        to: paragraphRef.or(slug).describe('The id of a section or a concept, or a paragraph as section-id#block-id.'),
        text: z.string().describe('The link text, without markup.'),
      }),
    )
    .default([])
    .describe('The places in the course that teach the question.'),
  concepts: z.array(slug).default([]).describe('The ids of the concepts that the question is about.'),
});
export const questionsFile = z.strictObject({
  ...schemaKey,
  questions: z.array(question).min(1).describe('The questions that learners can ask about their own work.'),
});

export type Track = z.infer<typeof track>;
export type UpdateNote = z.infer<typeof updateNote>;
export type Module = z.infer<typeof moduleFile>;
export type QuestionTrap = z.infer<typeof trapWithId>;
export type SourceQuestion = z.infer<typeof question>;
/** A question as the build ships it, with an ID for every trap. */
export type Question = Omit<SourceQuestion, 'traps'> & { readonly traps: readonly QuestionTrap[] };
