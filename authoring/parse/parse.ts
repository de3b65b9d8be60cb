/**
 * Parses the text of the content files into a well-formed course. It never reads from disk, and it reports all the
 * problems at once.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { Card } from '#content/questions/card.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Module, Track } from '#content/track.ts';
import { allCaseDesigns } from '../cases.ts';
import { listModuleItems, listModuleSections, type Course, type CourseModule } from '../course.ts';
import { findReliableIssues, type FileParseGap } from '../parse-gaps.ts';
import { type ContentIssue, type Located, issueAt, issueIf, withRemedy } from '../issue.ts';
import { refersToExtraStep } from '../main-steps.ts';
import { contentFileFormats } from './file-formats.ts';
import type { ContentFile } from './parse-json.ts';
import { CourseReader } from './course-reader.ts';
import type { RunSimulation } from './expand-runs.ts';

/** The parts of a malformed course that could be read. It's good enough to lint, but not to show to learners. */
export interface PartialCourse {
  readonly course: Course;
  readonly gaps: readonly FileParseGap[];
}

/** If parsing fails, `draft` has the parts that could be read, unless `track.json` itself couldn't be. */
export type CourseParseResult = Result<Course, readonly ContentIssue[]> & { readonly draft?: PartialCourse };

export function parseCourse(
  files: readonly ContentFile[],
  runSimulation: RunSimulation,
  drillFamilies: readonly Pick<DrillFamilySummary, 'id' | 'title'>[] = [],
): CourseParseResult {
  const reader = new CourseReader(files, runSimulation);
  const drillTitles = new Map(drillFamilies.map(({ id, title }) => [id, title]));
  const course = readCourse(reader, drillTitles);
  if (course === undefined) return failed([...reader.issues, ...reader.ignored]);
  const unknownDrillIssues = course.drills.flatMap((drill) =>
    issueIf(
      !drillTitles.has(drill.value.id),
      drill,
      'id',
      `src/study/drills/catalog.ts has no family ${drill.value.id}`,
    ),
  );
  const duplicates = findDuplicateIds(course);
  const idIssues = findReliableIssues(
    () => [...unknownDrillIssues, ...duplicates.flatMap(reportDuplicate)],
    'value',
    reader.gaps,
  );
  const issues = [...reader.issues, ...idIssues];
  if (issues.length === 0) return ok(course);
  // Treat every ID that has an issue as a gap. For a duplicate, include the first use too, because we can't tell which
  // of the two is the mistake.
  const badIdLocations = [...idIssues, ...duplicates.map(({ first }) => issueAt(first, 'id', ''))];
  const gaps = [
    ...reader.gaps,
    ...badIdLocations.map(({ file, path }): FileParseGap => ({ file, path, lost: 'text' })),
  ];
  return { ...failed(issues), draft: { course, gaps } };
}

/** Returns `undefined` if `track.json` is missing or unreadable. */
function readCourse(reader: CourseReader, drillTitles: ReadonlyMap<string, string>): Course | undefined {
  const modules = reader.read(contentFileFormats.module);
  const moduleContent = {
    sections: reader.read(contentFileFormats.section),
    cards: reader.read(contentFileFormats.cards),
    items: reader.read(contentFileFormats.check),
  };
  const otherContent = {
    concepts: reader.read(contentFileFormats.concepts),
    questions: reader.read(contentFileFormats.questions),
    cases: reader.read(contentFileFormats.case),
    workedExamples: reader.read(contentFileFormats.workedExamples),
    whatIfs: reader.read(contentFileFormats.whatIfs),
    drills: reader
      .read(contentFileFormats.drills)
      .map((drill) => ({ ...drill, value: { ...drill.value, title: drillTitles.get(drill.value.id) ?? '' } })),
    puzzles: reader.read(contentFileFormats.puzzle).toSorted((a, b) => a.value.number - b.value.number),
    records: reader.records.toSorted(({ value: a }, { value: b }) =>
      `${a.system} ${a.title}`.localeCompare(`${b.system} ${b.title}`, 'en'),
    ),
    referencePages: reader
      .read(contentFileFormats.referencePage)
      .toSorted((a, b) => a.value.name.localeCompare(b.value.name, 'en')),
    designs: reader.read(contentFileFormats.design),
    outages: reader.read(contentFileFormats.outage),
    sources: reader.read(contentFileFormats.sources),
    tombstones: reader.read(contentFileFormats.tombstones),
    ledger: reader.read(contentFileFormats.released)[0] ?? {
      value: {},
      file: `${reader.folder}released.json`,
      path: '',
    },
    // Each file's raw JSON, as the author wrote it.
    writtenFiles: reader.writtenFiles,
    ignored: reader.ignored,
  };
  const [sourceTrack] = reader.readRequired('track.json', contentFileFormats.track);
  if (sourceTrack === undefined) return undefined;
  const track = withDefaultModuleOrder(sourceTrack, modules);
  const moduleOrder = track.value.path.modules;
  const sortedModules = modules.toSorted(
    (a, b) => getSortIndex(moduleOrder, a.value.id) - getSortIndex(moduleOrder, b.value.id),
  );
  return { track, modules: sortedModules.map((module) => buildCourseModule(module, moduleContent)), ...otherContent };
}

/** If the track doesn't list its modules, sorts them by ID, comparing digits as numbers (so m2 comes before m10). */
function withDefaultModuleOrder(track: Located<Track>, modules: readonly Located<Module>[]): Located<Track> {
  const { path } = track.value;
  if (path.modules.length > 0) return track;
  const ids = modules.map(({ value }) => value.id).sort(new Intl.Collator('en', { numeric: true }).compare);
  return { ...track, value: { ...track.value, path: { ...path, modules: ids } } };
}

interface ModuleContent {
  readonly sections: readonly Located<Section>[];
  readonly cards: readonly Located<Card>[];
  readonly items: readonly Located<Item>[];
}

/**
 * Combines a module with the sections, cards and items in its folder. Items are grouped by what `teaches` points to: a
 * main step, an extra step, or a deeper (optional) section.
 */
function buildCourseModule(module: Located<Module>, { sections, cards, items }: ModuleContent): CourseModule {
  const folder = module.file.replace(/module\.json$/, '');
  const isInModuleFolder = (entry: Located<unknown>) => entry.file.startsWith(folder);
  const { sections: coreIds, deeper: deeperIds = [] } = module.value;
  const listedIds = [...coreIds, ...deeperIds];
  const moduleSections = sections
    .filter(isInModuleFolder)
    .toSorted((a, b) => getSortIndex(listedIds, a.value.id) - getSortIndex(listedIds, b.value.id));
  const isDeeper = (id: string | undefined) => id !== undefined && deeperIds.includes(id);
  const isDeeperItem = ({ value }: Located<Item>) => isDeeper(value.teaches.split('#')[0]);
  const isExtraItem = ({ value }: Located<Item>) =>
    moduleSections.some((section) => refersToExtraStep(section.value, value.teaches));
  const nonDeeperItems = items.filter((item) => isInModuleFolder(item) && !isDeeperItem(item));
  return {
    module,
    sections: moduleSections.filter(({ value }) => !isDeeper(value.id)),
    deeper: moduleSections.filter(({ value }) => isDeeper(value.id)),
    cards: cards.filter(isInModuleFolder),
    items: nonDeeperItems.filter((item) => !isExtraItem(item)),
    extraItems: nonDeeperItems.filter(isExtraItem),
    deeperItems: items.filter((item) => isInModuleFolder(item) && isDeeperItem(item)),
  };
}

type EntryWithId = Located<{ readonly id: string }>;
type Duplicate = Readonly<Record<'first' | 'second', EntryWithId>>;

/**
 * Sections, cards, items, concepts, questions, cases, puzzles, worked examples and what-ifs share one namespace of IDs.
 * Drills, outages, recorded runs, sources, tombstones and modules each have their own.
 */
function findDuplicateIds(course: Course): readonly Duplicate[] {
  const sharedNamespaceEntries = [
    ...course.modules.flatMap((courseModule) => [
      ...listModuleSections(courseModule),
      ...courseModule.cards,
      ...listModuleItems(courseModule),
    ]),
    ...course.concepts,
    ...course.questions,
    ...allCaseDesigns(course),
    ...course.puzzles,
    ...course.workedExamples,
    ...course.whatIfs,
  ];
  const modules = course.modules.map((courseModule) => courseModule.module);
  return [
    sharedNamespaceEntries,
    course.drills,
    course.outages,
    course.records,
    course.sources,
    course.tombstones,
    modules,
  ].flatMap(findDuplicates);
}

function findDuplicates(entries: readonly EntryWithId[]): readonly Duplicate[] {
  const firstById = new Map<string, EntryWithId>();
  return entries.flatMap((entry) => {
    const first = firstById.get(entry.value.id);
    if (first === undefined) firstById.set(entry.value.id, entry);
    return first === undefined ? [] : [{ first, second: entry }];
  });
}

function reportDuplicate({ first, second }: Duplicate): readonly ContentIssue[] {
  const firstLocation = [first.file, first.path].filter(Boolean).join(': ');
  return withRemedy('Give a different id to whichever you added last, because a released id can’t change.', [
    issueAt(second, 'id', `the id ${second.value.id} is also used by ${firstLocation}`),
  ]);
}

/** An ID that isn't in the list sorts last. */
const getSortIndex = (ids: readonly string[], id: string): number => (ids.includes(id) ? ids.indexOf(id) : ids.length);
