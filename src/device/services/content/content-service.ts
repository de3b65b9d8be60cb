import type {
  CardFigures,
  CheckBank,
  ConceptPages,
  Deck,
  DeeperContent,
  DesignPages,
  Drawings,
  ModuleContent,
  OutagePages,
  PuzzleIndex,
  PuzzlePages,
  QuestionPages,
  RecordPages,
  ReferencePages,
  SearchFile,
  TrackFrontPage,
  TrackIndex,
  UpdateNotes,
  WhatIfs,
} from '#content/compiled.ts';

export class ContentUnavailable extends Error {
  override readonly name = 'ContentUnavailable';
  constructor(readonly file: string) {
    super(`The file ${file} isn’t on this device and couldn’t be downloaded.`);
  }
}

/**
 * The content of the course, in the parts that the build has made. Every function rejects with `ContentUnavailable` if
 * its file is neither in the cache nor available from the network.
 */
export type ContentService = ReturnType<typeof createContentService>;

/**
 * Finds the file for each part of the course. `read` loads a file by its name. The build has checked the files, so we
 * trust their types.
 */
export function createContentService(names: ReadonlySet<string>, read: (name: string) => Promise<unknown>) {
  const readRequired = async <Value>(name: string) => (await read(name)) as Value;
  const readOptional = async <Value>(name: string) => (names.has(name) ? readRequired<Value>(name) : undefined);
  return {
    track: () => readRequired<TrackIndex>('track'),
    /** The content of the track page. */
    front: () => readRequired<TrackFrontPage>('front'),
    /** `undefined` for a course that has none. */
    updateNotes: () => readOptional<UpdateNotes>('update-notes'),
    /** `undefined` for a module that is not in the track. */
    module: (id: string) => readOptional<ModuleContent>(`module-${id}`),
    /** `undefined` for a module without deeper sections. */
    deeper: (module: string) => readOptional<DeeperContent>(`optional/deeper-${module}`),
    deck: () => readRequired<Deck>('cards'),
    cardFigures: () => readRequired<CardFigures>('card-figures'),
    /** `undefined` for a module that has no check. */
    check: (module: string) => readOptional<CheckBank>(`check-${module}`),
    concepts: () => readRequired<ConceptPages>('concepts'),
    questions: () => readRequired<QuestionPages>('questions'),
    puzzles: async () => (await readOptional<PuzzleIndex>('puzzles')) ?? { puzzles: [] },
    /** `undefined` for a module that has no puzzles. */
    puzzlesOf: (module: string) => readOptional<PuzzlePages>(`puzzles-${module}`),
    /** The questions that the lab asks. */
    whatIfs: () => readRequired<WhatIfs>('what-ifs'),
    /** The runs that were recorded on real servers. They are among the last parts that a device keeps. */
    records: () => readRequired<RecordPages>('optional/records'),
    reference: () => readRequired<ReferencePages>('reference'),
    designs: async () =>
      (await readOptional<DesignPages>('optional/designs')) ?? { designs: [], meanings: {}, sources: [] },
    /** `undefined` for a course that tells no outage. */
    outages: () => readOptional<OutagePages>('optional/outages'),
    drawings: () => readRequired<Drawings>('drawings'),
    /** Every section, question and family of drills that a log of this course can name, also the removed ones. */
    storedIds: () => readRequired<{ readonly ids: readonly string[] }>('stored-ids'),
    search: () => readRequired<SearchFile>('search'),
  };
}
