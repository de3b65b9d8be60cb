import type { VNode } from 'preact';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import type { CaseProps } from '#view/screens/attempt/case/case-props.ts';

const loadCaseFlow = async () => (await import('#view/screens/attempt/case/case-flow.tsx')).CaseFlow;

/** Call this while the question before a case is open. If it fails, showing the case tries again. */
export const preloadExamCase = (): void => void preloadComponent(loadCaseFlow).catch(() => {});

const NOT_DOWNLOADED_MESSAGE =
  'The exam’s cases haven’t been downloaded yet. Your answers are saved, so go online and reload the page.';

export const ExamCase = (props: CaseProps): VNode => (
  <Deferred
    load={loadCaseFlow}
    props={{ ...props, isFixOptional: true }}
    ifMissing={
      <p role="alert">
        <DownloadFailureText offlineMessage={NOT_DOWNLOADED_MESSAGE} />
      </p>
    }
  />
);
