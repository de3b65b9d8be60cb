/**
 * The child process that checks and compiles the course for `npm run dev`, so that the dev server stays responsive.
 * Every request checks the whole course, but the results for unchanged files are cached.
 */
import { compileCourse, collectFindings, parseContent, type CompiledCourse } from '#authoring/build-content.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { decideBuildVerdict } from '#authoring/verdict.ts';

/** The compiled course is sent before the check's result, so the browser can load it while the lint rules run. */
export type ContentCheckMessage = { readonly compiled: CompiledCourse } | ContentCheckResult;

export interface ContentCheckResult {
  /** The formatted issues, or `null` if there are none. */
  readonly report: string | null;
  readonly isCompiled: boolean;
}

const sendToParent = (message: ContentCheckMessage): Promise<unknown> =>
  new Promise((resolve) => process.send?.(message, resolve));

const readFiles = createCachingReader(process.cwd());
// The course is checked at startup, and again on each message from the parent process.
process.on('message', () => void checkCourse());
await checkCourse();

async function checkCourse(): Promise<void> {
  const reports: string[] = [];
  // Report errors instead of crashing, so the next save is still checked. For example, a file can vanish mid-read.
  const tryOrReport = <Value>(compute: () => Value): Value | undefined => {
    try {
      return compute();
    } catch (error) {
      reports.push(`The content could not be built: ${String(error)}`);
      return undefined;
    }
  };
  const parseResult = tryOrReport(() => parseContent(readFiles()));
  const compiled = parseResult?.ok ? tryOrReport(() => compileCourse(parseResult.value)) : undefined;
  if (compiled) await sendToParent({ compiled });
  const report = parseResult && tryOrReport(() => decideBuildVerdict(collectFindings(parseResult), 'serve').report);
  if (report) reports.unshift(report);
  await sendToParent({ report: reports.length > 0 ? reports.join('\n') : null, isCompiled: compiled !== undefined });
}

/** Returns a function that rereads every content file, but reuses the previous object if a file hasn't changed. */
function createCachingReader(root: string): () => readonly ContentFile[] {
  let filesByPath = new Map<string, ContentFile>();
  const reuseIfUnchanged = (file: ContentFile): ContentFile => {
    const previous = filesByPath.get(file.path);
    return previous?.text === file.text && previous.error === file.error ? previous : file;
  };
  return () => {
    filesByPath = new Map(readContent(root).map((file) => [file.path, reuseIfUnchanged(file)]));
    return [...filesByPath.values()];
  };
}
