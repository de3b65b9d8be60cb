import { useState } from 'preact/hooks';
import { pluralise } from '#base/plural.ts';
import type { Source } from '#content/reference/source.ts';
import { outagePath } from '#study/progress/course/outages.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { ShareDialog } from '#view/features/page/share-dialog.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { NextActionButton, getNextDayAction } from '#view/features/day/next-action.tsx';
import styles from './outage-screen.module.css';
import type { OutageModel } from './use-outage.ts';

interface OutageEndingProps {
  readonly model: OutageModel;
  readonly sources: readonly Source[];
}

/**
 * An outage's last step, with links to what to do next. The sources only appear here, because their titles might give
 * away the cause.
 */
export function OutageEnding({ model: { outage, focusKey, play, goTo }, sources }: OutageEndingProps) {
  const headingRef = useFocus<HTMLHeadingElement>(focusKey);
  const [isSharing, setSharing] = useState(false);
  const dayOverview = useTodayOverview();
  return (
    <>
      <h2 ref={headingRef} class={styles.prompt}>
        Would your team have seen it coming?
      </h2>
      <Button onClick={() => setSharing(true)}>Send this to a colleague</Button>
      <ShareDialog
        heading="Put a colleague on call"
        path={outagePath(outage)}
        title={outage.title}
        isOpen={isSharing}
        onClose={() => setSharing(false)}
      >
        The link opens at the first alert. Your answers aren’t included, and no account is needed.
      </ShareDialog>
      <Button href={href(outage.section.path)}>See the section: {outage.section.title}</Button>
      <Sheet tone="list">
        {outage.model && (
          <Disclosure summary="Try it in a design model">
            <Prose as="p" text={outage.model.note} />
            <Button href={href(outage.model.path)}>Open this configuration in the model</Button>
          </Disclosure>
        )}
        <Disclosure summary={pluralise(sources.length, 'Source')}>
          <SourceList sources={sources} />
        </Disclosure>
      </Sheet>
      <StudyFooter
        onBack={() => goTo(play.step - 1)}
        secondary={<FooterAction href={href('/outages/')}>All outages</FooterAction>}
      >
        {dayOverview !== undefined && <NextActionButton action={getNextDayAction(dayOverview)} />}
      </StudyFooter>
    </>
  );
}
