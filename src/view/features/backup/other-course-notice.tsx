import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type ForeignIdShare, checkForeignIds } from '#device/services/content/foreign-ids.ts';
import { useServices } from '#device/services/services.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

/**
 * The warning to show, depending on whether `some` or `all` of the log's sections and questions are unknown to this
 * course.
 */
type Warnings = Partial<Record<ForeignIdShare, string>>;

const todayWarnings: Warnings = {
  all: 'Another course has used this URL, so the progress you see here is from that course. To keep the two apart, open each at its own URL.',
};

const deletionWarnings: Warnings = {
  all: 'Another course has used this URL, and its progress will be deleted too.',
  some: 'Some of your progress is on sections or questions that this course doesn’t have. If another course has used this URL, its progress will be deleted too.',
};

/**
 * Warns if the log seems to contain another course's progress. All courses served from one URL share the same log,
 * because storage isn't separated by course. `isDeleting` selects the warnings for the dialog that deletes everything.
 */
export function OtherCourseNotice({ isDeleting }: { readonly isDeleting: boolean }): VNode | null {
  const services = useServices();
  const [warning, setWarning] = useState<string | undefined>(undefined);
  useEffect(() => {
    void readStanding(services).then(async (standing) => {
      if (!standing.ok) return;
      const { sections, checks } = standing.value;
      const ids = [...sections.map(({ section }) => section), ...checks.flatMap(({ items }) => items)];
      const message = (isDeleting ? deletionWarnings : todayWarnings)[await checkForeignIds(ids, services.content)];
      setWarning(message);
      if (message) announce(message);
    });
  }, []);
  return warning ? <Notice tone="bad">{warning}</Notice> : null;
}
