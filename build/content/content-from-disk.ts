import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import type { CompiledFile } from '#authoring/build-content.ts';
import { formatIssueReport } from '#authoring/verdict.ts';
import { loadCompiledContent } from './compiled-content.ts';

/** The compiled course, for code that renders pages in Node and so can't fetch it. */
export interface DiskContent {
  readonly files: readonly CompiledFile[];
  /** Starts reading the course for one page. The returned visit records which content files that page reads. */
  readonly visit: () => ContentVisit;
}

export interface ContentVisit {
  /** The service that the page uses to read the course. */
  readonly content: ContentService;
  /** Returns the URLs of the files that have been read so far, in order and relative to the base path. */
  readonly listReadUrls: () => readonly string[];
}

/** Loads the compiled content. Throws if the course couldn't be compiled. */
export function loadContentFromDisk(root: string): DiskContent {
  const { files, issues } = loadCompiledContent(root);
  if (files.length === 0) throw new Error(formatIssueReport(issues));
  // As in the app, all pages share one parsed copy of each file.
  const filesByName = new Map(files.map(({ name, url, json }) => [name, { url, value: JSON.parse(json) as unknown }]));
  const visit = (): ContentVisit => {
    const urls = new Set<string>();
    const read = async (name: string): Promise<unknown> => {
      const file = filesByName.get(name);
      if (file === undefined) throw new Error(`No content file is named ${name}.`);
      urls.add(file.url);
      return file.value;
    };
    return { content: createContentService(new Set(filesByName.keys()), read), listReadUrls: () => [...urls] };
  };
  return { files, visit };
}
