import type { LogReader } from '#device/storage/log/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/images/named-images.ts';
import type { Asker, Reporter } from '#device/workers/serve-tasks.ts';
import { type PlanOptions, previewCards } from './cards-preview.ts';
import { readTextCards, type TextReadOptions } from './text-cards.ts';
import { createProgressReporter } from '#device/workers/progress-reporter.ts';
import { type PreviewReport, sendPreviewChunks } from './worker-replies.ts';

export interface PreviewRequest<ReadOptions> {
  readonly reading: ReadOptions;
  readonly planning: PlanOptions;
  readonly database: string;
}

type MediaAsker = Asker<Parameters<ReadMediaFile>, Awaited<ReturnType<ReadMediaFile>>>;

export type TextTasks = ReturnType<typeof createTextTasks>;

/** The worker reads the log itself, but asks the page for each image. */
export const createTextTasks = (openLog: (database: string) => LogReader) => ({
  preview: async (request: PreviewRequest<TextReadOptions>, { report, ask }: Reporter<PreviewReport> & MediaAsker) => {
    const { reading, planning, database } = request;
    const preview = (choices: TextReadOptions['choices']) =>
      previewCards(
        (onProgress) => readTextCards({ ...reading, choices }, (name, maxBytes) => ask([name, maxBytes]), onProgress),
        planning,
        openLog(database),
        createProgressReporter(report),
      );
    const result = await preview(reading.choices);
    // Only the stored cards can show that a table's columns are reversed, so it then has to be read again.
    const isReversed = result.ok && result.value.plan.isReversal && Boolean(result.value.tables?.length);
    return sendPreviewChunks(isReversed ? await preview({ ...reading.choices, isReversed }) : result, report);
  },
});
