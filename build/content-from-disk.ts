import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import type { CompiledFile } from '#authoring/build-content.ts';
import { formatIssueReport } from '#authoring/verdict.ts';
import { loadCompiledContent } from './compiled-content.ts';

/** The compiled course for code that renders pages in Node, where nothing can be fetched. */
export interface DiskContent {
  readonly files: readonly CompiledFile[];
  /** Starts a visit for one page, in order to find out which files that page reads. */
  readonly visit: () => ContentVisit;
}

export interface ContentVisit {
  /** What the page reads the course through. */
  readonly content: ContentService;
  /** The files that were read so far, in order, each as a path relative to the base path. */
  readonly urls: () => readonly string[];
}

/** Reads the compiled content. Throws if its sources cannot be parsed. */
export function loadContentFromDisk(root: string): DiskContent {
  const { files, issues } = loadCompiledContent(root);
  if (files.length === 0) throw new Error(formatIssueReport(issues));
  // As in the app, all pages share one parsed copy of each file.
  const byName = new Map(files.map(({ name, url, json }) => [name, { url, value: JSON.parse(json) as unknown }]));
  const visit = (): ContentVisit => {
    const urls = new Set<string>();
    const read = async (name: string): Promise<unknown> => {
      const file = byName.get(name);
      if (file === undefined) throw new Error(`No content file is named ${name}.`);
      urls.add(file.url);
      return file.value;
    };
    return { content: createContentService(new Set(byName.keys()), read), urls: () => [...urls] };
  };
  return { files, visit };
}
