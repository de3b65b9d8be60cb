import type { LogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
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
    const preview = await previewCards(
      (onProgress) => readTextCards(request.reading, (name, maxBytes) => ask([name, maxBytes]), onProgress),
      request.planning,
      openLog(request.database),
      createProgressReporter(report),
    );
    return sendPreviewChunks(preview, report);
  },
});
