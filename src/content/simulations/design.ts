/**
 * The schema for a design model's prose. Its settings, questions and behaviour are code, in
 * `src/optional/design/rules/models`. Each question asks whether faults can cause a particular *harm*, such as lost
 * data.
 */
import * as z from 'zod';
import { drawing } from '#content/figures/drawing.ts';
import { markup, schemaKey, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

/** The values of a model's settings, by setting ID. */
const settings = z.record(z.string().min(1), z.string().min(1));

/** Holds if each named setting has one of the listed values. An empty string means that the setting doesn't apply. */
const condition = z.record(z.string().min(1), z.array(z.string()).min(1));

/** A link to a page of a product's documentation, or to the section of it with this heading and anchor. */
const procedureLink = z.strictObject({
  source: slug.describe('The id of the source, which is a page of the vendor’s documentation.'),
  heading: z.string().min(1).optional().describe('The heading of the part of that page that describes the change.'),
  anchor: z.string().min(1).optional().describe('The URL fragment (after the #) for that part of the page.'),
});

/** An assumption behind a question's answer. If it doesn't hold, fewer faults might be enough to cause the harm. */
const assumption = z.strictObject({
  when: condition
    .optional()
    .describe('The values that each named setting may have. An empty string means that the setting doesn’t apply.'),
  text: sharedKeys.text,
  fewestFaults: z
    .literal([0, 1])
    .optional()
    .describe(
      'Set it if the text describes a scenario with one fault or none. The headline and the count then say so too.',
    ),
  asLongAs: markup
    .optional()
    .describe(
      'The same assumption, written as a clause that follows “As long as”. The verdict and its comparisons use it to qualify good news.',
    ),
});

export type Assumption = z.infer<typeof assumption>;

/** An alternative setting or placement. The solver works out how it changes a configuration's verdict. */
const advice = z.strictObject({
  id: sharedKeys.id,
  title: z.string().min(1).describe('What the other configuration has, such as “The append-only file”.'),
  against: z
    .array(z.string().min(1))
    .min(1)
    .describe('The ids of the questions whose risks this change is compared against.'),
  cases: z
    .array(
      z.strictObject({
        when: condition.describe(
          'The values that each named setting may have. An empty string means that the setting doesn’t apply.',
        ),
        set: settings.describe(
          'The settings that the change makes. A case that says how a team operates is never shown.',
        ),
      }),
    )
    .min(1)
    .describe('The first case whose condition holds gives the new settings. If none holds, the change does not apply.'),
  why: markup.describe('What the setting or placement does, with a citation.'),
  price: markup.describe('What the change makes worse, beginning with any new way to lose data.'),
  trap: markup
    .optional()
    .describe('The most harmful mistake that someone can make when applying the change to a system that holds data.'),
  procedure: z
    .array(procedureLink)
    .min(1)
    .optional()
    .describe('Where the product’s vendor documents how to make the change.'),
  requires: markup.optional().describe('The conditions under which a change to the learner’s own code works.'),
});

export type DesignAdvice = z.infer<typeof advice>;

export const designText = z.strictObject({
  ...schemaKey,
  id: slug.describe('The id of the model in src/optional/design/rules/catalog.ts. It’s part of the page’s URL.'),
  title: sharedKeys.title,
  summary: markup.describe('What the model is about, in one sentence.'),
  drawing: drawing.optional(),
  version: z
    .string()
    .describe(
      'The product whose behaviour and defaults the model follows, such as “PostgreSQL 15 to 18”. It completes “This model follows the documentation for …”, or “It represents …” if the model is based on protocols.',
    ),
  restsOn: z
    .enum(['documentation', 'protocols'])
    .optional()
    .describe(
      'Whether the rules come from a product’s documentation, which is the default, or from the course’s protocols.',
    ),
  words: z
    .array(z.string().min(1))
    .min(1)
    .describe('Search terms that operators might type, such as the names of settings.'),
  rules: z.array(markup).min(1).describe('What the model assumes. Each rule cites its source.'),
  leavesOut: z.array(markup).min(1).describe('What the model leaves out, with one sentence for each omission.'),
  assumes: z
    .record(z.string().min(1), z.array(assumption).min(1))
    .optional()
    .describe(
      'For each question, the sentence that says what could lower its count. The first match is shown. A sentence that describes a scenario with fewer faults begins with “Outside the model”.',
    ),
  lookUp: z
    .record(z.string().min(1), markup)
    .optional()
    .describe('For each setting, how to read its value from a live system.'),
  advice: z
    .array(advice)
    .optional()
    .describe(
      'The other settings and placements with which a configuration is compared, in the order in which they are shown.',
    ),
  lessons: z
    .record(z.string().min(1), slug)
    .describe(
      'For each question of the model, the id of the section that explains its answer. That section links back.',
    ),
});

export type DesignText = z.infer<typeof designText>;
