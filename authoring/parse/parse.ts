/**
 * Turns the text of the files into a well-formed course. It never reads the disk itself, and reports all problems at
 * once.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { Card } from '#content/questions/card.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Module, Track } from '#content/track.ts';
import { listModuleItems, listModuleSections, type Course, type CourseModule } from '../course.ts';
import { findReliableIssues, type FileParseGap } from '../parse-gaps.ts';
import { type ContentIssue, type Located, issueAt, issueIf, withRemedy } from '../issue.ts';
import { refersToExtraStep } from '../main-steps.ts';
import { contentFileFormats } from './file-formats.ts';
import type { ContentFile } from './parse-json.ts';
import { CourseReader } from './course-reader.ts';
import type { RunSimulation } from './expand-runs.ts';

/** As much as could be read of a course that is not well formed. It is good enough to be checked, but not to be shown. */
export interface PartialCourse {
  readonly course: Course;
  readonly gaps: readonly FileParseGap[];
}

export type CourseParseResult = Result<Course, readonly ContentIssue[]> & { readonly draft?: PartialCourse };

export function parseCourse(
  files: readonly ContentFile[],
  runSimulation: RunSimulation,
  families: readonly Pick<DrillFamilySummary, 'id' | 'title'>[] = [],
): CourseParseResult {
  const reader = new CourseReader(files, runSimulation);
  const titles = new Map(families.map(({ id, title }) => [id, title]));
  const course = courseIn(reader, titles);
  if (course === undefined) return failed([...reader.issues, ...reader.ignored]);
  const unknownDrills = course.drills.flatMap((drill) =>
    issueIf(!titles.has(drill.value.id), drill, 'id', `src/study/drills/catalog.ts has no family ${drill.value.id}`),
  );
  const duplicates = duplicatesIn(course);
  const wrongIds = findReliableIssues(
    () => [...unknownDrills, ...duplicates.flatMap(duplicateIssues)],
    'value',
    reader.gaps,
  );
  const issues = [...reader.issues, ...wrongIds];
  if (issues.length === 0) return ok(course);
  // Files are read in alphabetical order, so the first use of an id may be the one that has to change.
  const doubtfulIds = [...wrongIds, ...duplicates.map(({ first }) => issueAt(first, 'id', ''))];
  const gaps = [...reader.gaps, ...doubtfulIds.map(({ file, path }): FileParseGap => ({ file, path, lost: 'text' }))];
  return { ...failed(issues), draft: { course, gaps } };
}

/** There is no course without its `track.json`. */
function courseIn(reader: CourseReader, drillTitles: ReadonlyMap<string, string>): Course | undefined {
  const modules = reader.read(contentFileFormats.module);
  const parts = {
    sections: reader.read(contentFileFormats.section),
    cards: reader.read(contentFileFormats.cards),
    items: reader.read(contentFileFormats.check),
  };
  const rest = {
    concepts: reader.read(contentFileFormats.concepts),
    questions: reader.read(contentFileFormats.questions),
    workedExamples: reader.read(contentFileFormats.workedExamples),
    whatIfs: reader.read(contentFileFormats.whatIfs),
    drills: reader
      .read(contentFileFormats.drills)
      .map((drill) => ({ ...drill, value: { ...drill.value, title: drillTitles.get(drill.value.id) ?? '' } })),
    puzzles: reader.read(contentFileFormats.puzzle).toSorted((one, other) => one.value.number - other.value.number),
    records: reader.records.toSorted(({ value: one }, { value: other }) =>
      `${one.system} ${one.title}`.localeCompare(`${other.system} ${other.title}`, 'en'),
    ),
    referencePages: reader
      .read(contentFileFormats.referencePage)
      .toSorted((one, other) => one.value.name.localeCompare(other.value.name, 'en')),
    designs: reader.read(contentFileFormats.design),
    outages: reader.read(contentFileFormats.outage),
    sources: reader.read(contentFileFormats.sources),
    tombstones: reader.read(contentFileFormats.tombstones),
    ledger: reader.read(contentFileFormats.released)[0] ?? {
      value: {},
      file: `${reader.folder}released.json`,
      path: '',
    },
    writtenFiles: reader.writtenFiles,
    ignored: reader.ignored,
  };
  const [written] = reader.readNeeded('track.json', contentFileFormats.track);
  if (written === undefined) return undefined;
  const track = withPath(written, modules);
  const path = track.value.path.modules;
  const inOrder = modules.toSorted((one, other) => rank(path, one.value.id) - rank(path, other.value.id));
  return { track, modules: inOrder.map((module) => gathered(module, parts)), ...rest };
}

/** Unless the track gives the modules an order, they follow their numbers. */
function withPath(track: Located<Track>, modules: readonly Located<Module>[]): Located<Track> {
  const { path } = track.value;
  if (path.modules.length > 0) return track;
  const ids = modules.map(({ value }) => value.id).sort(new Intl.Collator('en', { numeric: true }).compare);
  return { ...track, value: { ...track.value, path: { ...path, modules: ids } } };
}

interface ModuleParts {
  readonly sections: readonly Located<Section>[];
  readonly cards: readonly Located<Card>[];
  readonly items: readonly Located<Item>[];
}

/** A module with those of the parts that lie in its folder. */
function gathered(module: Located<Module>, { sections, cards, items }: ModuleParts): CourseModule {
  const folder = module.file.replace(/module\.json$/, '');
  const isHere = (each: Located<unknown>) => each.file.startsWith(folder);
  const { sections: core, deeper = [] } = module.value;
  const listed = [...core, ...deeper];
  const here = sections
    .filter(isHere)
    .toSorted((one, other) => rank(listed, one.value.id) - rank(listed, other.value.id));
  const isDeeper = (id: string | undefined) => id !== undefined && deeper.includes(id);
  const asksDeeper = ({ value }: Located<Item>) => isDeeper(value.teaches.split('#')[0]);
  const asksExtra = ({ value }: Located<Item>) =>
    here.some((section) => refersToExtraStep(section.value, value.teaches));
  const ofCore = items.filter((item) => isHere(item) && !asksDeeper(item));
  return {
    module,
    sections: here.filter(({ value }) => !isDeeper(value.id)),
    deeper: here.filter(({ value }) => isDeeper(value.id)),
    cards: cards.filter(isHere),
    items: ofCore.filter((item) => !asksExtra(item)),
    extraItems: ofCore.filter(asksExtra),
    deeperItems: items.filter((item) => isHere(item) && asksDeeper(item)),
  };
}

type Named = Located<{ readonly id: string }>;
type Duplicate = Readonly<Record<'first' | 'second', Named>>;

/**
 * Within a track, no two things may have the same id, even if they are of different kinds. Only the ids of recorded
 * runs and of sources are separate.
 */
function duplicatesIn(course: Course): readonly Duplicate[] {
  const named = [
    ...course.modules.flatMap((each) => [...listModuleSections(each), ...each.cards, ...listModuleItems(each)]),
    ...course.concepts,
    ...course.questions,
    ...course.puzzles,
    ...course.workedExamples,
    ...course.whatIfs,
  ];
  const modules = course.modules.map((each) => each.module);
  return [named, course.drills, course.outages, course.records, course.sources, course.tombstones, modules].flatMap(
    repeated,
  );
}

function repeated(things: readonly Named[]): readonly Duplicate[] {
  const seen = new Map<string, Named>();
  return things.flatMap((thing) => {
    const first = seen.get(thing.value.id);
    if (first === undefined) seen.set(thing.value.id, thing);
    return first === undefined ? [] : [{ first, second: thing }];
  });
}

function duplicateIssues({ first, second }: Duplicate): readonly ContentIssue[] {
  const where = [first.file, first.path].filter(Boolean).join(': ');
  return withRemedy('Give a different id to whichever you added last, because a released id can’t change.', [
    issueAt(second, 'id', `the id ${second.value.id} is also used by ${where}`),
  ]);
}

const rank = (ids: readonly string[], id: string): number => (ids.includes(id) ? ids.indexOf(id) : ids.length);
