/** Exports the learner's grades and design reviews to files that other programs can read. */
import { formatCount } from '#base/plural.ts';
import { ok, type Result } from '#base/result.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { buildReviewLogCsv } from '#device/services/backup/review-log-csv.ts';
import { fullHref } from '#device/services/browser/navigation-service.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';

interface ExportFile {
  readonly name: string;
  readonly type: string;
  /** Empty if there is nothing to save. */
  readonly text: string;
  /** A message for the learner that says what was saved, or why nothing was. */
  readonly message: string;
}

type Dependencies = Pick<Services, 'progress' | 'content' | 'optional'>;

const exportBuilders = { reviews: buildReviewLogFile, 'design-reviews': buildDesignReviewsFile } as const;

export type DataExportKind = keyof typeof exportBuilders;

export const buildDataExport = (kind: DataExportKind, services: Dependencies) => exportBuilders[kind](services);

async function buildReviewLogFile({ progress }: Dependencies): Promise<Result<ExportFile, StorageError>> {
  const events = await progress.events();
  if (!events.ok) return events;
  const name = 'quorum-reviews.csv';
  const message = `Saved your ratings as ${name}, one per line.`;
  return ok({ name, type: 'text/csv', text: buildReviewLogCsv(events.value), message });
}

async function buildDesignReviewsFile({
  progress,
  content,
  optional,
}: Dependencies): Promise<Result<ExportFile, StorageError>> {
  const [questionsContent, rows] = await Promise.all([content.questions(), progress.rows('designReview')]);
  if (!rows.ok) return rows;
  const reviews = rows.value.filter(hasWritingContent).sort((a, b) => b.changedAt - a.changedAt);
  const name = 'quorum-design-reviews.md';
  const type = 'text/markdown';
  if (reviews.length === 0) return ok({ name, type, text: '', message: 'There’s no design review to save yet.' });
  const formatReview = await optional.loadDesignReviewFormatter();
  const text = reviews.map((review) => formatReview(review, questionsContent.questions, fullHref)).join('\n');
  return ok({ name, type, text, message: `Saved ${formatCount(reviews.length, 'design review')} as ${name}.` });
}
