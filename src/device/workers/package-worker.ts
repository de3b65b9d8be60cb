/**
 * Makes the preview of an Anki package off the main thread, and stores its pictures. It is fetched only when a learner
 * first imports a package. The pages' policy forbids WebAssembly, but does not apply to a worker that is loaded from a file.
 */
import { failed, type Result } from '#base/result.ts';
import type { Pause } from '#study/card-files/limits.ts';
import type { CardImage } from '#device/storage/image-file.ts';
import { type ImageError, openImageStore } from '#device/storage/image-store.ts';
import { logReader } from '#device/storage/log-reader.ts';
import { imageNamed, imagesNamed, type NamedImage } from '#device/storage/named-images.ts';
import { type PreviewPart, sendInParts } from './import/preview-chunks.ts';
import { type Planning, previewCards, type Previewed } from './import/cards-preview.ts';
import { openArchive, type PackageError } from './package/archive.ts';
import { loadSqlite } from './package/anki-database.ts';
import { type PackageReading, readPackage, reasonOf } from './package/read-package.ts';

interface PreviewRequest {
  readonly kind: 'preview';
  readonly reading: PackageReading;
  readonly planning: Planning;
  readonly database: string;
}

export type PackageRequest =
  | PreviewRequest
  | { readonly kind: 'show'; readonly file: Blob; readonly name: string }
  | { readonly kind: 'store'; readonly file: Blob; readonly images: readonly NamedImage[]; readonly database: string };

/** The last reply to each kind of request. */
export interface PackageAnswers {
  /** Its texts and remarks have come before, in parts. */
  readonly preview: Previewed<PackageError>;
  readonly show: CardImage | undefined;
  /** The ids of the pictures that were new. */
  readonly store: Result<readonly string[], PackageError | ImageError>;
}

export type PackageReply =
  | { readonly kind: 'progress'; readonly fraction: number }
  | PreviewPart
  | { readonly kind: 'done'; readonly answer: PackageAnswers[keyof PackageAnswers] };

const reply = (message: PackageReply): void => postMessage(message);

let reported = 0;
function onProgress(fraction: number): void {
  if (fraction - reported >= 0.01) reply({ kind: 'progress', fraction: (reported = fraction) });
}

async function preview({ reading, planning, database }: PreviewRequest): Promise<PackageAnswers['preview']> {
  // If SQLite cannot be fetched, that must not look like a damaged package.
  await loadSqlite();
  const read = (pause: Pause) => readPackage(reading, (fraction) => void pause(fraction));
  const report: Pause = async (fraction) => onProgress(fraction);
  return sendInParts(await previewCards(read, planning, logReader(database), report), reply);
}

async function answerTo(request: PackageRequest): Promise<PackageAnswers[keyof PackageAnswers]> {
  if (request.kind === 'preview') return preview(request);
  if (request.kind === 'show') return imageNamed(request.name, (await openArchive(request.file)).medium);
  try {
    const { medium } = await openArchive(request.file);
    return await openImageStore(request.database).add(imagesNamed(request.images, medium, onProgress));
  } catch (error) {
    return failed(reasonOf(error));
  }
}

// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  answerTo(data).then((answer) => reply({ kind: 'done', answer }), reportError);
});
