/**
 * A note is attached to a paragraph, answers the question at the end of a section, or explains a case or a concept. It stores a copy
 * of the text that it's about, so it still makes sense after the course changes, and can be listed without loading any
 * section.
 */
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { getCasePath } from '#view/features/cases/case-links.ts';
import { findExplanationPath } from '#view/features/explain/explain-paths.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';

/** The paragraph or question that a note is about. Its key is `section#block`. */
export interface NoteTarget {
  readonly key: string;
  readonly module: string;
  /** The title of the section. */
  readonly title: string;
  /** A copy of the paragraph's or question's text. */
  readonly quote: string;
}

export interface LearnerNote extends NoteTarget {
  /** Empty for a bookmark without a note. */
  readonly text: string;
  /** The path of the paragraph that the note is about. */
  readonly path: string;
  readonly row: WritingRow;
}

export function rowsToNotes(rows: readonly WritingRow[]): readonly LearnerNote[] {
  return rows.filter(hasWritingContent).map((row) => {
    const [module = '', title = '', quote = '', text = ''] = ['module', 'title', 'quote', 'text'].map((field) =>
      getFieldText(row, field),
    );
    const [, caseId] = /^case:([^:]+):/.exec(row.key) ?? [];
    const path = caseId ? getCasePath(caseId) : (findExplanationPath(row.key) ?? getParagraphPath(row.key, module));
    return { key: row.key, module, title, quote, text, path, row };
  });
}

/** A case only shows its latest answer, so the one page that's sure to show a note on a case is the list of notes. */
export const getNoteTextPath = ({ key, path }: LearnerNote): string =>
  key.startsWith('case:') ? `/you/notes/#${key}` : path;

/** Each answer to a case has its own note, so that a case that comes back doesn't show the learner's earlier words. */
export const getCaseNoteKey = (caseId: string, attemptId: string): string => `case:${caseId}:${attemptId}`;
