import type { RecordedRun } from '#content/figures/record.ts';
import type { FileParseGap } from '../parse-gaps.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { contentFileFormats, type FileFormatWithPath } from './file-formats.ts';
import { createMisnamedFileIssue } from './ignored-content.ts';
import type { ContentFile } from './parse-json.ts';
import { parseContentFile, type FileParseResult, type ParseContext } from './parse-file.ts';
import type { RunSimulation } from './expand-runs.ts';

interface KeptReading {
  readonly reading: FileParseResult<unknown>;
  readonly runSimulation: RunSimulation;
  readonly quotable: string;
}

/**
 * The development server hands in the same object for every file that has not changed. Its entries then stay the same
 * objects too, so whatever the rules remember about them still holds.
 */
const keptReadings = new WeakMap<ContentFile, KeptReading>();

/** Reads the files of a course kind by kind, and gathers their faults. */
export class CourseReader {
  readonly issues: ContentIssue[] = [];
  readonly gaps: FileParseGap[] = [];
  readonly ignored: ContentIssue[] = [];
  readonly writtenFiles = new Map<string, unknown>();
  readonly folder: string;
  readonly records: readonly Located<RecordedRun>[];

  readonly #files: readonly ContentFile[];
  #surroundings: ParseContext;
  /** All that a file can quote from other files, as a text that can be compared. */
  #quotable = '';

  constructor(files: readonly ContentFile[], runSimulation: RunSimulation) {
    const front = files.find((file) => file.path.endsWith('/track.json'));
    this.folder = front?.path.replace(/track\.json$/, '') ?? files[0]?.path.replace(/^([^/]+\/[^/]+\/).*$/, '$1') ?? '';
    this.#files = files.toSorted((one, other) => (one.path < other.path ? -1 : 1));
    for (const file of this.#files) {
      if (!file.path.endsWith('.json')) this.ignored.push(createMisnamedFileIssue(file));
      else if (!Object.values(contentFileFormats).some(({ path }) => this.#isAt(path, file))) {
        this.#lose(file.path, 'no kind of content belongs at this path');
      }
    }

    // The queues and the records come first, because any other file may quote them.
    this.#surroundings = { runSimulation, records: [], queues: new Map() };
    const before = this.issues.length;
    const results = this.read(contentFileFormats.queues).flatMap(({ value: { id, result } }) =>
      result ? [[id, result] as const] : [],
    );
    this.#surround({ queues: this.issues.length === before ? new Map(results) : undefined });
    this.records = this.read(contentFileFormats.record);
    this.#surround({ records: this.records.map(({ value }) => value) });
  }

  read<Value, Entry>(format: FileFormatWithPath<Value, Entry>): Located<Entry>[] {
    return this.#files
      .filter((file) => this.#isAt(format.path, file))
      .flatMap((file) => {
        const { json, entries, issues, ignored, gaps } = this.#readingOf(file, format);
        this.writtenFiles.set(file.path, json);
        this.issues.push(...issues);
        this.ignored.push(...ignored);
        this.gaps.push(...gaps);
        return entries;
      });
  }

  /** For a file that every course has. */
  readNeeded<Value, Entry>(name: string, format: FileFormatWithPath<Value, Entry>): Located<Entry>[] {
    if (!this.#files.some((file) => this.#isAt(format.path, file))) {
      this.#lose(this.folder + name, 'the file is missing');
    }
    return this.read(format);
  }

  #readingOf<Value, Entry>(file: ContentFile, format: FileFormatWithPath<Value, Entry>): FileParseResult<Entry> {
    const { runSimulation } = this.#surroundings;
    const kept = keptReadings.get(file);
    if (kept?.runSimulation === runSimulation && kept.quotable === this.#quotable) {
      return kept.reading as FileParseResult<Entry>;
    }
    const reading = parseContentFile(file, format, this.#surroundings);
    keptReadings.set(file, { reading, runSimulation, quotable: this.#quotable });
    return reading;
  }

  #surround(more: Partial<ParseContext>): void {
    this.#surroundings = { ...this.#surroundings, ...more };
    const { queues, records } = this.#surroundings;
    this.#quotable = JSON.stringify([queues && [...queues], records.map(({ id, facts }) => [id, facts])]);
  }

  #isAt(path: RegExp, file: ContentFile): boolean {
    return path.test(file.path.startsWith(this.folder) ? file.path.slice(this.folder.length) : file.path);
  }

  #lose(file: string, reason: string): void {
    this.issues.push({ file, path: '', reason });
    this.gaps.push({ file, path: '', lost: 'parts' });
  }
}
