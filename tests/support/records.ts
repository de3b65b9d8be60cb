import { readContent } from '#authoring/parse/read-content.ts';
import { recordFile, type RecordedRun } from '#content/figures/record.ts';

/** The runs recorded on real servers, as stored in the course content. */
export const recordedRuns: readonly RecordedRun[] = readContent(process.cwd())
  .filter(({ path }) => path.includes('/records/'))
  .map(({ text }) => recordFile.parse(JSON.parse(text)));
