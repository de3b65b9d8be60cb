/**
 * The process that checks and compiles the course for `npm run dev`, so that the server goes on answering meanwhile.
 * Every request checks the whole course, but the work on a file that has not changed is remembered.
 */
import { once } from 'node:events';
import { compileCourse, collectFindings, parseContent, type CompiledCourse } from '#authoring/build-content.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { decideBuildVerdict } from '#authoring/verdict.ts';

/** The compiled course comes before the verdict, so that the browser can load it while the rules are checked. */
export type ContentCheckMessage = { readonly compiled: CompiledCourse } | ContentCheckResult;

export interface ContentCheckResult {
  /** The issues as they are printed, or `null` if there are none. */
  readonly report: string | null;
  readonly isCompiled: boolean;
}

const tell = (answer: ContentCheckMessage): Promise<unknown> =>
  new Promise((resolve) => process.send?.(answer, resolve));

/** Checks once at the start, and then again for each message. */
export async function main(root: string): Promise<number> {
  const read = rereader(root);
  process.on('message', () => void check(read));
  await Promise.all([once(process, 'disconnect'), check(read)]);
  return 0;
}

async function check(read: () => readonly ContentFile[]): Promise<void> {
  const reports: string[] = [];
  // A file can vanish while it is read, for example, and the next save should still be checked.
  const attempt = <Value>(compute: () => Value): Value | undefined => {
    try {
      return compute();
    } catch (error) {
      reports.push(`The content could not be built: ${String(error)}`);
      return undefined;
    }
  };
  const parsed = attempt(() => parseContent(read()));
  const compiled = parsed?.ok ? attempt(() => compileCourse(parsed.value)) : undefined;
  if (compiled) await tell({ compiled });
  const report = parsed && attempt(() => decideBuildVerdict(collectFindings(parsed), 'serve').report);
  if (report) reports.unshift(report);
  await tell({ report: reports.length > 0 ? reports.join('\n') : null, isCompiled: compiled !== undefined });
}

/** Reads all files each time, but returns the same object as before for a file that has not changed. */
function rereader(root: string): () => readonly ContentFile[] {
  let known = new Map<string, ContentFile>();
  const unlessKnown = (file: ContentFile): ContentFile => {
    const before = known.get(file.path);
    return before?.text === file.text && before.error === file.error ? before : file;
  };
  return () => {
    known = new Map(readContent(root).map((file) => [file.path, unlessKnown(file)]));
    return [...known.values()];
  };
}
