import { markupToPlainText } from '#content/text/markup.ts';
import { getRevision } from '#content/revision.ts';

interface Mistake {
  /** Names the card or question, or is in the words of the learner. It may be empty. */
  readonly place: string;
  readonly words: string;
  /** The version of the app in which the learner saw the mistake. */
  readonly build: string;
  /** Where the app is served from. */
  readonly origin: string;
}

const TITLE = 'A mistake in Quorum';

/** Writes a report that says where the mistake is and in which version it was found. */
export function formatMistakeReport({ place, words, build, origin }: Mistake): string {
  const lines = [
    TITLE,
    '',
    `Where: ${place.trim() || 'not said'}`,
    `Version: ${build}, at ${origin}`,
    '',
    words.trim(),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

export interface ReportSubject {
  readonly id: string;
  readonly rev?: string | undefined;
  readonly prompt: string;
}

/** Names a card or a question so that an author can find it. */
export const formatReportSubject = (kind: 'card' | 'question', reported: ReportSubject): string =>
  `${kind} ${reported.id}, revision ${getRevision(reported)}: “${markupToPlainText(reported.prompt)}”`;

/**
 * The address that the course names for reports, with the report filled in if it is a mail address or the form for a new
 * issue on GitHub. Any other page gets the report through the clipboard.
 */
export function buildReportUrl(reportTo: string, report: string): { readonly url: string; readonly isFilled: boolean } {
  const titleField = reportTo.startsWith('mailto:') ? 'subject' : /\/issues\/new\/?(\?|$)/.test(reportTo) && 'title';
  if (!titleField) return { url: reportTo, isFilled: false };
  const title = reportTo.includes(`${titleField}=`) ? '' : `${titleField}=${encodeURIComponent(TITLE)}&`;
  // Encoding throws on half of a surrogate pair, which a keyboard can leave behind.
  const body = encodeURIComponent(report.replaceAll(/\p{Surrogate}/gu, '').replaceAll('\n', '\r\n'));
  return { url: `${reportTo}${reportTo.includes('?') ? '&' : '?'}${title}body=${body}`, isFilled: true };
}
