import { markupToPlainText } from '#content/text/markup.ts';
import { getRevision } from '#content/revision.ts';

interface Mistake {
  /** Where the mistake is: either a description of the card or question, or the learner's own text. It may be empty. */
  readonly place: string;
  /** The learner's description of the mistake. */
  readonly description: string;
  /** The version of the app in which the learner saw the mistake. */
  readonly build: string;
  /** Where the app is served from. */
  readonly origin: string;
}

const REPORT_TITLE = 'A mistake in Quorum';

/** Formats a report that says where the mistake is, and which version it was found in. */
export function formatMistakeReport({ place, description, build, origin }: Mistake): string {
  const lines = [
    REPORT_TITLE,
    '',
    `Where: ${place.trim() || 'not said'}`,
    `Version: ${build}, at ${origin}`,
    '',
    description.trim(),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

export interface ReportSubject {
  readonly id: string;
  /** The revision of the card or question. */
  readonly rev?: string | undefined;
  readonly prompt: string;
}

/** Identifies a card, a question or a case, so that an author can find it. */
export const formatReportSubject = (kind: 'card' | 'question' | 'case', subject: ReportSubject): string =>
  `${kind} ${subject.id}, revision ${getRevision(subject)}: “${markupToPlainText(subject.prompt)}”`;

/**
 * Builds a URL from the course's `reportTo`. For a `mailto:` link or GitHub's new issue form, the report is prefilled
 * (`isFilled`). For any other page, the caller has to pass the report on through the clipboard.
 */
export function buildReportUrl(reportTo: string, report: string): { readonly url: string; readonly isFilled: boolean } {
  const titleField = reportTo.startsWith('mailto:') ? 'subject' : /\/issues\/new\/?(\?|$)/.test(reportTo) && 'title';
  if (!titleField) return { url: reportTo, isFilled: false };
  const titleParam = reportTo.includes(`${titleField}=`) ? '' : `${titleField}=${encodeURIComponent(REPORT_TITLE)}&`;
  // `encodeURIComponent` throws on a lone surrogate, which some keyboards can leave behind.
  const body = encodeURIComponent(report.replaceAll(/\p{Surrogate}/gu, '').replaceAll('\n', '\r\n'));
  return { url: `${reportTo}${reportTo.includes('?') ? '&' : '?'}${titleParam}body=${body}`, isFilled: true };
}
