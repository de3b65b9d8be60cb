import type { RecordedRun } from '#content/figures/record.ts';
import type { FileParseGap } from '../parse-gaps.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { contentFileFormats, type FileFormatWithPath } from './file-formats.ts';
import { createMisnamedFileIssue } from './ignored-content.ts';
import type { ContentFile } from './parse-json.ts';
import { parseContentFile, type FileParseResult, type ParseContext } from './parse-file.ts';
import type { RunSimulation } from './expand-runs.ts';

interface CachedParse {
  readonly result: FileParseResult<unknown>;
  readonly runSimulation: RunSimulation;
  /** The reader's snapshot of the quotable data at the time that the file was parsed. */
  readonly quotableDataJson: string;
}

/**
 * The dev server passes in the same object for a file that hasn't changed. Caching on that object keeps the file's
 * entries identical too, so the lint rules' memoised results stay valid.
 */
const parseCache = new WeakMap<ContentFile, CachedParse>();

/** Parses a course's files one kind at a time, and collects their issues. */
export class CourseReader {
  /** The issues that make the course malformed. */
  readonly issues: ContentIssue[] = [];
  /** The values that couldn't be parsed (see `parse-gaps.ts`). */
  readonly gaps: FileParseGap[] = [];
  /** Issues about content that's skipped without failing the parse: misnamed files and duplicate keys. */
  readonly ignored: ContentIssue[] = [];
  /** The raw JSON of each file that has been read, keyed by path. */
  readonly writtenFiles = new Map<string, unknown>();
  /** The path of the course's folder, with a trailing slash. */
  readonly folder: string;
  /** The runs recorded on real servers, which the constructor reads. */
  readonly records: readonly Located<RecordedRun>[];

  readonly #files: readonly ContentFile[];
  #context: ParseContext;
  /**
   * A serialised snapshot of everything that a file can quote from other files. If it changes, the cached results are
   * stale.
   */
  #quotableDataJson = '';

  constructor(files: readonly ContentFile[], runSimulation: RunSimulation) {
    // If `track.json` is missing, assume that the first file's first two folders are the course, as in
    // `content/<track>/`.
    const trackFile = files.find((file) => file.path.endsWith('/track.json'));
    this.folder =
      trackFile?.path.replace(/track\.json$/, '') ?? files[0]?.path.replace(/^([^/]+\/[^/]+\/).*$/, '$1') ?? '';
    this.#files = files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
    for (const file of this.#files) {
      if (!file.path.endsWith('.json')) this.ignored.push(createMisnamedFileIssue(file));
      else if (!Object.values(contentFileFormats).some(({ path }) => this.#matchesPath(path, file))) {
        this.#reportUnreadableFile(file.path, 'no kind of content belongs at this path');
      }
    }

    // Read the queues and records first, because any other file can quote them.
    this.#context = { runSimulation, records: [], queues: new Map() };
    const issueCountBefore = this.issues.length;
    const queueResults = this.read(contentFileFormats.queues).flatMap(({ value: { id, result } }) =>
      result ? [[id, result] as const] : [],
    );
    // Leave `queues` undefined if `queues.json` has issues, so that they aren't repeated for every file that quotes it.
    this.#updateContext({ queues: this.issues.length === issueCountBefore ? new Map(queueResults) : undefined });
    this.records = this.read(contentFileFormats.record);
    this.#updateContext({ records: this.records.map(({ value }) => value) });
  }

  /**
   * Parses every file of this format and returns their entries. Their issues and gaps are added to this reader's lists.
   */
  read<Value, Entry>(format: FileFormatWithPath<Value, Entry>): Located<Entry>[] {
    return this.#files
      .filter((file) => this.#matchesPath(format.path, file))
      .flatMap((file) => {
        const { json, entries, issues, ignored, gaps } = this.#parseCached(file, format);
        this.writtenFiles.set(file.path, json);
        this.issues.push(...issues);
        this.ignored.push(...ignored);
        this.gaps.push(...gaps);
        return entries;
      });
  }

  /** Like `read`, but reports an issue if the file is missing. */
  readRequired<Value, Entry>(name: string, format: FileFormatWithPath<Value, Entry>): Located<Entry>[] {
    if (!this.#files.some((file) => this.#matchesPath(format.path, file))) {
      this.#reportUnreadableFile(this.folder + name, 'the file is missing');
    }
    return this.read(format);
  }

  #parseCached<Value, Entry>(file: ContentFile, format: FileFormatWithPath<Value, Entry>): FileParseResult<Entry> {
    const { runSimulation } = this.#context;
    const cached = parseCache.get(file);
    if (cached?.runSimulation === runSimulation && cached.quotableDataJson === this.#quotableDataJson) {
      return cached.result as FileParseResult<Entry>;
    }
    const result = parseContentFile(file, format, this.#context);
    parseCache.set(file, { result, runSimulation, quotableDataJson: this.#quotableDataJson });
    return result;
  }

  #updateContext(overrides: Partial<ParseContext>): void {
    this.#context = { ...this.#context, ...overrides };
    const { queues, records } = this.#context;
    this.#quotableDataJson = JSON.stringify([queues && [...queues], records.map(({ id, facts }) => [id, facts])]);
  }

  #matchesPath(pathPattern: RegExp, file: ContentFile): boolean {
    return pathPattern.test(file.path.startsWith(this.folder) ? file.path.slice(this.folder.length) : file.path);
  }

  /** Reports an issue with a whole file, and records all of that file as a parse gap. */
  #reportUnreadableFile(file: string, reason: string): void {
    this.issues.push({ file, path: '', reason });
    this.gaps.push({ file, path: '', lost: 'parts' });
  }
}
