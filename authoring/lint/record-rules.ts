import { markAsFlaw, issueAt } from '../issue.ts';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { findUnresolvedFactQuotes } from '../parse/quoted-facts.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { allTexts } from './texts.ts';

/**
 * Checks the course's text against its recorded runs: each quoted fact must exist, and a question about a run must be
 * asked before the run ends.
 */
export const checkRecords: LintRule = (course, lintIndex) => [
  ...allTexts(course).flatMap((text) =>
    findUnresolvedFactQuotes(text.value).map((quote) => issueAt(text, '', `no record has the fact ${quote}`)),
  ),
  ...allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'record' || block.value.ask === undefined) return [];
    const record = lintIndex.records.get(block.value.id);
    // `shownBefore` is the number of steps that the learner sees before the question.
    const { shownBefore, answer, options } = block.value.ask;
    // `references.ts` reports a missing record, so `Infinity` avoids a second issue here.
    const stepCount = record === undefined ? Infinity : (recordToRun(record)?.events ?? record.steps).length;
    return [
      ...(shownBefore < stepCount ? [] : [issueAt(block, 'ask.shownBefore', 'nothing is left to predict')]),
      ...(options.some(({ id }) => id === answer)
        ? []
        : [issueAt(block, 'ask.answer', `there is no option ${answer}`)]),
    ];
  }),
  ...course.records.flatMap((record) => [
    ...(record.file.endsWith(`/${record.value.id}.json`)
      ? []
      : markAsFlaw([issueAt(record, 'id', `the file of this record must be called ${record.value.id}.json`)])),
  ]),
];
