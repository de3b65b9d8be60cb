import * as z from 'zod';

/**
 * A permanent ID made of lower-case words joined by hyphens. It never describes a position, and is never reused for
 * something else.
 */
export const slug = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'an id is lower-case words joined by dashes');

/** A module's printed number in the series, such as "5.1". */
export const moduleId = z.string().regex(/^\d+\.\d+$/, 'a module id is two numbers, as in 5.1');

/**
 * `<section>#<block>` for a block in a section, `concept/<concept>#<paragraph>` for a paragraph on a concept's page, or
 * `outage/<outage>#lesson` for an outage's lesson.
 */
export const paragraphRef = z
  .string()
  .regex(
    /^(concept\/|outage\/)?[a-z0-9-]+#[a-z0-9-]+$/,
    'a paragraph is named section-id#block-id or concept/concept-id#paragraph-id',
  );

/**
 * `major.minor`. After a major edit, learners start the card again and are told why. After a minor edit, the card keeps
 * its schedule.
 */
export const revision = z.string().regex(/^[1-9]\d*\.\d+$/, 'a revision is major.minor, as in 1.0');

/** The schema fields for content that has a revision. Spread them into an object schema. */
export const revisionKeys = {
  rev: revision
    .optional()
    .describe(
      'The revision as major.minor, 1.0 by default. The release command raises the minor part after an edit. Raise the major part if learners should start again.',
    ),
  revReason: z
    .string()
    .min(1)
    .optional()
    .describe('Why the last major edit was made, written for learners. Required if the major revision is above 1.'),
};

export const recordIds = z
  .array(slug)
  .min(1)
  .optional()
  .describe('The ids of the runs on real servers that support this.');

/**
 * Inline text: **bold**, *italic*, `code`, [words](concept:id), [words](https://…), and [@source-id] for a citation.
 * `text/markup.ts` has the full syntax.
 */
export const markup = z.string().min(1);

/** The `$schema` field of a content file. Spread it into the file's schema. */
export const schemaKey = {
  $schema: z.string().optional().describe('The path of this schema, for editors. The app ignores it.'),
};
