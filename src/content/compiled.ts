/**
 * What the build ships: the content, checked and cut into the files that screens load. This file only has types, so
 * that screens know the shape of the content without loading zod.
 */
import type { AnswerFigure, Card } from './questions/card.ts';
import type { DesignText } from './simulations/design.ts';
import type { Drawing } from './figures/drawing.ts';
import type { Item } from './questions/item.ts';
import type { DiagramOverrides, Evidence, Outage, OutageMoment } from './outages/outage.ts';
import type { Puzzle, Round, Truth } from './puzzles/puzzle.ts';
import type { RecordedRun } from './figures/record.ts';
import type { ReferencePage } from './reference/reference-page.ts';
import type { WhatIf } from './simulations/what-if.ts';
import type { Lesson } from './lessons/lesson.ts';
import type { Tombstone } from './ledger.ts';
import type { Concept } from './reference/concept.ts';
import type { Source } from './reference/source.ts';
import type { Module, Question, Track, UpdateNote } from './track.ts';
import type { WorkedExample } from './reference/worked-example.ts';

/** A file whose text can link to concepts and cite sources. */
interface WithReferences {
  /** A one-line meaning for each concept that its text links to. */
  readonly meanings: Readonly<Record<string, string>>;
  /** Every source that its text cites. */
  readonly sources: readonly Source[];
}

export interface SectionSummary {
  readonly id: string;
  readonly title: string;
  /** Whole minutes with exercises, at least 1. */
  readonly minutes: number;
  /** How many main steps it has. */
  readonly steps: number;
  /** Present if it was written as a text to read. */
  readonly isText?: true;
  /** The released section whose later steps have moved here. */
  readonly splitFrom?: string | undefined;
  /** The start of the day on which it joined a released course. */
  readonly addedAt?: number;
  /** Present if it has the topic of the first visit's question. */
  readonly isFamiliar?: true;
  /** Present if it is the section that closes the course. */
  readonly isClosing?: true;
  /** How many cards become available when its main steps are finished. */
  readonly cards: number;
  /** How many of those it asks at its end. */
  readonly endCards: number;
}

export interface ModuleSummary extends Pick<Module, 'id' | 'title' | 'hue' | 'status' | 'topics' | 'cover'> {
  /** Whole minutes with exercises. For an outline, it is the middle of the planned range. */
  readonly minutes: number;
  readonly sections: readonly SectionSummary[];
  /** The optional sections. They count neither towards `minutes` nor towards the progress of the module. */
  readonly deeper: readonly SectionSummary[];
  readonly keyConcepts: readonly string[];
  readonly hasRevisionSheet?: true;
  /** How many items the module's check can draw from, or 0 if there are none yet. */
  readonly items: number;
}

/** A run on a real server, without what only tests need. */
export interface RecordPage extends Omit<RecordedRun, '$schema' | 'logsBefore'> {
  /** The sections and concepts that the run supports. */
  readonly places: readonly { readonly path: string; readonly title: string }[];
}

/** What a link to a recorded run says. */
export type RecordSummary = Pick<RecordPage, 'id' | 'title' | 'system' | 'version' | 'recorded'>;

/** `optional/records.json`: every run that was recorded on real servers, sorted by system. */
export interface RecordPages extends WithReferences {
  readonly records: readonly RecordPage[];
  readonly removed: readonly RemovedRecord[];
}

/** A released record that is gone, and the design model that its address leads to. */
export interface RemovedRecord {
  readonly id: string;
  readonly model: string;
}

/** `reference.json`: the pages to look up a protocol, sorted by name. */
export interface ReferencePages extends WithReferences {
  readonly pages: readonly (ReferencePage & {
    /** The sections that teach the protocol. */
    readonly places: readonly { readonly path: string; readonly title: string }[];
  })[];
}

/** The prose of one design model. */
export interface DesignPage extends Omit<DesignText, '$schema' | 'words' | 'lessons' | 'removedRecords' | 'incidents'> {
  readonly hue?: Module['hue'] | undefined;
  /** The outages whose endings link to this model. */
  readonly outages?: readonly Pick<Outage, 'id' | 'title' | 'summary'>[];
  /** For each question of the model, the section that explains its answer. */
  readonly lessons: Readonly<Record<string, { readonly path: string; readonly title: string }>>;
  /** The runs of the search that were repeated on real servers, each with its question and its set-up. */
  readonly records: readonly (Pick<RecordSummary, 'id' | 'system' | 'version'> &
    Pick<NonNullable<RecordedRun['design']>, 'question' | 'scope' | 'settings' | 'moves'>)[];
}

/** Where a section leads to a design model. Pages link to the model with this alone, and load nothing of it. */
export interface DesignLink extends Pick<DesignText, 'id' | 'title' | 'summary'> {
  readonly module: string;
  readonly section: string;
}

/** What a list or an offer says about an outage. */
export interface OutageSummary extends Pick<Outage, 'id' | 'title' | 'summary'> {
  /** The section that explains the harm, and its module. */
  readonly section: string;
  readonly module: string;
}

export interface CompiledOutageOption extends DiagramOverrides {
  readonly id: string;
  readonly text: string;
  readonly why: string;
  readonly isRight?: boolean | undefined;
  readonly seenAt?: string;
}

/** One step of an outage. */
export interface CompiledOutageMoment extends Partial<Omit<OutageMoment, 'text'>> {
  readonly stage: 'alert' | 'diagnosis' | 'remedy' | 'story';
  readonly texts: readonly string[];
  /** An outage that was written for an earlier release has pictures instead of a diagram. */
  readonly drawing?: Drawing | undefined;
  readonly question?: {
    readonly id: string;
    readonly evidence?: readonly Evidence[];
    readonly prompt: string;
    readonly options: readonly CompiledOutageOption[];
  };
}

export interface OutagePage
  extends Pick<Outage, 'id' | 'title' | 'summary' | 'graph'>, Partial<Pick<Outage, 'diagram' | 'lesson'>> {
  readonly moments: readonly CompiledOutageMoment[];
  readonly section: { readonly path: string; readonly title: string };
  readonly hue: Module['hue'];
  readonly card?: CompiledCard | undefined;
  /** The address of the set-up in a design model, and what that stands for. */
  readonly model?: { readonly path: string; readonly note: string } | undefined;
}

/** `optional/outages.json`: all outages, in the order of the sections that explain them. */
export interface OutagePages extends WithReferences {
  readonly outages: readonly OutagePage[];
}

/** `optional/designs.json`: the prose of all design models, in the order of their catalog. */
export interface DesignPages extends WithReferences {
  readonly designs: readonly DesignPage[];
}

/** `track.json`: what the Today screen needs, and what the search in every header starts with. */
export interface TrackIndex extends Pick<Track, 'id' | 'title' | 'subtitle' | 'hook' | 'appName' | 'reportTo'> {
  /** Completes "a course on …". */
  readonly subject: string;
  readonly minutes: number;
  readonly modules: readonly ModuleSummary[];
  /** How many questions to ask the course has. */
  readonly questions: number;
  /** Only the names of the key concepts. All concepts are in `concepts.json`. */
  readonly keyConcepts: readonly Pick<Concept, 'id' | 'name' | 'module'>[];
}

/** `front.json`: the content of the track page. */
export interface TrackFrontPage {
  readonly track: Track;
  /** How many recorded runs the course has. */
  readonly records: number;
  readonly sources: readonly Source[];
}

/** `update-notes.json`, which only a course with such notes has. */
export interface UpdateNotes {
  readonly notes: readonly UpdateNote[];
}

/** A row of the table of questions to ask. */
export type QuestionSummary = Pick<Question, 'id' | 'text' | 'why' | 'section'>;

/** `module-<id>.json`: everything that a learner reads in one module. */
export interface ModuleContent extends WithReferences {
  readonly module: Module;
  readonly summary: ModuleSummary;
  readonly sections: readonly Lesson[];
  /** Its key concepts that have a card, each with the section that ends with it. */
  readonly conceptCards: readonly (ConceptCard & { readonly section: string })[];
  readonly questions: readonly QuestionSummary[];
  /** The cards that its sections ask at the end, and those that an answer in one's own words grades. */
  readonly recallCards: readonly CompiledCard[];
  /** The recorded runs that its sections show or name. */
  readonly records: readonly RecordSummary[];
  /** The design models whose answers its sections explain, including the deeper sections. */
  readonly designs: readonly DesignLink[];
  /** The puzzles, and then the outages, that belong to its sections, including the deeper ones. */
  readonly practice: readonly PracticeLink[];
}

export type ConceptCard = Pick<Concept, 'id' | 'name' | 'meaning' | 'drawing' | 'summary'>;

export interface PracticeLink {
  readonly kind: 'puzzle' | 'outage';
  readonly id: string;
  readonly title: string;
  readonly section: string;
  /** Only a core puzzle has this, because the ending of its section shows it on a tile. */
  readonly tile?: { readonly goal: string | undefined; readonly drawing: Drawing | undefined };
}

/** `optional/deeper-<id>.json`: the deeper sections of one module, with all that their pages need beside the module. */
export interface DeeperContent extends Pick<
  ModuleContent,
  'sections' | 'recallCards' | 'meanings' | 'sources' | 'records'
> {
  /** The questions that are asked at the end of these sections. */
  readonly bank: CheckBank;
}

/** `card-figures.json`: the figures below the answers, by the id of their card. No first card waits for them. */
export type CardFigures = Readonly<Record<string, AnswerFigure>>;

export interface CompiledCard extends Omit<Card, 'figure'> {
  /** Its key in `card-figures.json`, if it has a figure. */
  readonly figureId?: string;
}

export interface DeckCard extends CompiledCard {
  readonly module: string;
  /** The key concept that it belongs to. An optional card does not count towards its progress. */
  readonly keyConcept: string;
  /** The section that brings this card into the reviews once it is read. Absent if no section teaches its concept. */
  readonly section?: string;
  /** Present if the card is optional, because a deeper section, an extra step or an outage teaches it. */
  readonly isDeeper?: true;
  /** If an extra step teaches it, the name of that step in the log. The card comes once the step is played. */
  readonly extraStep?: string;
}

/** The extra steps of one section. */
export interface ExtraSteps {
  readonly section: string;
  readonly module: string;
  readonly title: string;
  /** Their names in the log, as in `section#step`. */
  readonly steps: readonly string[];
}

/** Where a family of drills belongs in the course. */
export interface DrillFamilySummary extends Pick<Item, 'id' | 'objective' | 'concept' | 'teaches' | 'idea'> {
  /** What its drills ask, in general words. */
  readonly title: string;
  readonly module: string;
  /** The cards whose rule its drills apply. The first one returns the next day if a learner misses a drill. */
  readonly cards: readonly [string, ...string[]];
  /** New checks do not draw it. It stays in the bank, so that earlier attempts can still show its drills. */
  readonly isPracticeOnly?: boolean | undefined;
  /** If an extra step teaches it, the name of that step in the log. */
  readonly extraStep?: string;
}

/** `cards.json`: every card of the track, in the order in which they are taught. */
export interface Deck {
  readonly cards: readonly DeckCard[];
  readonly concepts: readonly Pick<Concept, 'id' | 'name' | 'module' | 'below'>[];
  /** Pairs of concepts that are easily confused. Reviews mix their cards. */
  readonly lookAlikes: readonly (readonly [string, string])[];
  readonly sources: readonly Source[];
  /** The cards that were removed. Their history is kept. */
  readonly tombstones: readonly Tombstone[];
  /** The module and card of each written question, by its ID, so that the planner doesn't need the question banks. */
  readonly questionLinks: Readonly<Record<string, { readonly module: string; readonly card: string }>>;
  readonly drills: readonly DrillFamilySummary[];
  readonly designs: readonly DesignLink[];
  readonly incidents: readonly OutageSummary[];
  readonly extraSteps: readonly ExtraSteps[];
}

/** `check-<id>.json`: the question bank of one module. */
export interface CheckBank {
  readonly module: Pick<Module, 'id' | 'title' | 'hue'>;
  readonly objectives: Module['objectives'];
  /** What the start of the check shows of the module's key concepts. */
  readonly conceptTiles: readonly Pick<Concept, 'id' | 'name' | 'meaning' | 'drawing'>[];
  /** Every attempt asks about each of these, or has a drill on one of the concepts that belong to it (`drilled`). */
  readonly keyConcepts: readonly { readonly id: string; readonly drilled: readonly string[] }[];
  /** Those on extra steps are among them, for practice and for the attempts that have drawn them before. */
  readonly items: readonly Item[];
  /** For each reference of an item or a drill that leads to an extra step, the name of that step in the log. */
  readonly extraSteps: Readonly<Record<string, string>>;
  /** The families of drills that belong to the module. Deeper sections have none. */
  readonly drills: readonly DrillFamilySummary[];
  /** The major revision of each card that an item or a drill refers to. */
  readonly cardMajors: Readonly<Record<string, number>>;
  /** For each of those cards, the name of its key concept, or of its own term if another module teaches that concept. */
  readonly keyConceptNames: Readonly<Record<string, string>>;
  /** Where each block is, for "show me where". Maps the block's reference to the title of its section or concept. */
  readonly places: Readonly<Record<string, string>>;
  /** The names of the concepts that the items and drills ask about, by id. */
  readonly concepts: Readonly<Record<string, string>>;
}

/** `concepts.json`: the concept pages and the glossary. */
export interface ConceptPages {
  /** The key concepts come first, in the order of their cards. */
  readonly concepts: readonly Concept[];
  readonly questions: readonly QuestionSummary[];
  readonly sources: readonly Source[];
  /** For each glossary term, the id of the section that introduces it. */
  readonly introducedIn: Readonly<Record<string, string>>;
  /** The recorded runs that the concepts name. */
  readonly records: readonly RecordSummary[];
}

/** `questions.json` */
export interface QuestionPages extends WithReferences {
  readonly intro: string;
  readonly questions: readonly Question[];
  readonly workedExamples: readonly WorkedExample[];
  /** Whether learners are invited to begin a design review. */
  readonly offersReviews: boolean;
  /** The design models, in the order of their catalog, and how many outages the course retells. */
  readonly models: readonly Pick<DesignLink, 'id' | 'title' | 'module'>[];
  readonly incidents: number;
  /** The titles of the pages that the questions link to. */
  readonly titles: Readonly<Record<string, string>>;
}

/** A round with its proof. */
export type ProvenRound = Round & { readonly truth: Truth };

export interface ProvenPuzzle extends Omit<Puzzle, 'rounds'> {
  readonly rounds: readonly ProvenRound[];
}

export interface PuzzleSummary extends Pick<
  Puzzle,
  'id' | 'number' | 'title' | 'isEasy' | 'isExtra' | 'difficulty' | 'module' | 'concept' | 'section'
> {
  /** Each `ask` is plain text, so that Today can show it without the markup parser. */
  readonly rounds: readonly Pick<Round, 'id' | 'ask' | 'isOptional' | 'replaces'>[];
  /** Whether a repair round follows them. */
  readonly hasRepair?: true;
  /** Whether the puzzle counts as solved without its repair. */
  readonly isRepairOptional?: true;
}

/** `puzzles.json`: the list of all puzzles, in the order of the course. */
export interface PuzzleIndex {
  readonly puzzles: readonly PuzzleSummary[];
}

/** `puzzles-<module>.json`: the puzzles of one module, and the sources they cite. */
export interface PuzzlePages extends WithReferences {
  readonly puzzles: readonly ProvenPuzzle[];
}

/** `drawings.json`: the thumbnails of lists and offers, by kind and id, as in `section:<id>` and `incident:<id>`. */
export type Drawings = Readonly<Record<string, Drawing>>;

/** `search.json`: one entry for each thing that the search can find, except cards. */
export interface SearchFile {
  readonly entries: readonly SearchEntry[];
  /** Groups of expressions that mean the same. */
  readonly synonyms: readonly (readonly string[])[];
}

export interface SearchEntry {
  readonly kind:
    | 'section'
    | 'concept'
    | 'reference'
    | 'puzzle'
    | 'question'
    | 'module'
    | 'record'
    | 'whatIf'
    | 'design'
    | 'outage'
    | 'check'
    | 'sheet'
    | 'page';
  readonly title: string;
  readonly path: string;
  /** Expressions that authors chose for this entry. Each counts as much as its title. */
  readonly keywords?: readonly string[];
  /** Further words that lead to this entry. */
  readonly words: string;
  /** Where it belongs, such as its module. */
  readonly about: string;
  /** What a result may quote. For a section or concept, the text of its page is used instead if that is on the device. */
  readonly texts?: readonly string[];
}

/** `what-ifs.json`: the questions that the lab asks about its clusters. */
export interface WhatIfs {
  readonly whatIfs: readonly WhatIf[];
}
