import { markAsFlaw, issueAt } from '../issue.ts';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { findUnresolvedFactQuotes } from '../parse/quoted-facts.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { allTexts } from './texts.ts';

/**
 * What the course says of a recorded run stands in its record: each quoted fact exists, and a question about a run is
 * asked before the run has ended.
 */
export const checkRecords: LintRule = (course, known) => [
  ...allTexts(course).flatMap((text) =>
    findUnresolvedFactQuotes(text.value).map((quoted) => issueAt(text, '', `no record has the fact ${quoted}`)),
  ),
  ...allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'record' || block.value.ask === undefined) return [];
    const record = known.records.get(block.value.id);
    const { shownBefore, answer, options } = block.value.ask;
    const length = record === undefined ? Infinity : (recordToRun(record)?.events ?? record.steps).length;
    return [
      ...(shownBefore < length ? [] : [issueAt(block, 'ask.shownBefore', 'nothing is left to predict')]),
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
