import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type ForeignIdShare, checkForeignIds } from '#device/services/content/foreign-ids.ts';
import { useServices } from '#device/services/services.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

type Words = Partial<Record<ForeignIdShare, string>>;

const onToday: Words = {
  all: 'Another course has used this URL, so the progress you see here is from that course. To keep the two apart, open each at its own URL.',
};

const beforeDeleting: Words = {
  all: 'Another course has used this URL, and its progress will be deleted too.',
  some: 'Some of your progress is on sections or questions that this course doesn’t have. If another course has used this URL, its progress will be deleted too.',
};

/** All courses at one address share the log, whose storage does not know the course. */
export function OtherCourseNotice({ isDeleting }: { readonly isDeleting: boolean }): VNode | null {
  const services = useServices();
  const [words, setWords] = useState<string | undefined>(undefined);
  useEffect(() => {
    void readStanding(services).then(async (standing) => {
      if (!standing.ok) return;
      const { sections, checks } = standing.value;
      const ids = [...sections.map(({ section }) => section), ...checks.flatMap(({ items }) => items)];
      const found = (isDeleting ? beforeDeleting : onToday)[await checkForeignIds(ids, services.content)];
      setWords(found);
      if (found) announce(found);
    });
  }, []);
  return words ? <Notice tone="bad">{words}</Notice> : null;
}
