import { useEffect } from 'preact/hooks';
import type { ModuleContent } from '#content/compiled.ts';
import type { Section } from '#content/section.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Deferred } from '#ui/layout/deferred.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { Moment } from '#ui/layout/moment.tsx';
import { Prose } from '#figures/prose.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import type { SectionPlace } from '#features/reading/section-place.ts';
import { PuzzleLinks } from '#features/reading/puzzle-links.tsx';
import type { ReaderModel } from './reader-model.ts';
import { ReferenceLinks } from '#features/reading/reference-links.tsx';
import { UndoRecall } from './recall-prompts.tsx';
import styles from './reader-screen.module.css';
import { sectionMoment } from './section-moment.ts';

const loadInstallOffer = async () => (await import('#features/saving/install-offer.tsx')).InstallOffer;

interface ReaderEndProps {
  readonly content: ModuleContent;
  readonly section: Section;
  readonly model: ReaderModel;
  readonly place: SectionPlace | undefined;
}

/**
 * The end of a section, with a question to ask at work and the next thing to read. Once the log has been written, the
 * heading says that the section is read.
 */
export function ReaderEnd({ content, section, model, place }: ReaderEndProps) {
  const { device } = useServices();
  const { isRead, readBefore, recalled, fault } = model.state.value;
  const grades = recalled.map(({ grade }) => grade);
  const { endsModule, drawing, extent, words } = sectionMoment(content.summary, section.id, readBefore, grades);
  // The last word takes up its space from the start, so that the title does not move when it appears.
  const title = (
    <>
      {extent}{' '}
      <span class={isRead ? undefined : styles.unwritten} aria-hidden={!isRead || undefined}>
        read
      </span>
    </>
  );
  useEffect(() => {
    if (!isRead) return;
    device.saveFirstPaint({ isReturning: true });
    void device.persist();
  }, [isRead]);
  return (
    <>
      <article class="stack loose">
        <Moment drawing={drawing} heading="h1" title={isRead || fault === null ? title : section.title}>
          {words}
        </Moment>
        <PuzzleLinks title="Try a puzzle" of={{ section: section.id }} />
        <Sheet>
          <h2>Ask this about your system</h2>
          <Prose as="p" class="read" text={section.ask.text} />
          <p>
            <a href={href(`/questions/#${section.ask.question}`)}>Questions to ask</a>
          </p>
        </Sheet>
        <Deferred load={loadInstallOffer} props={{}} />
        <ReferenceLinks of={{ section: section.id }} />
        <div class="buttons">
          <UndoRecall model={model} />
        </div>
      </article>
      <Foot>
        <div class={`buttons ${styles.pinned}`}>
          <Button href={href('/')}>Stop here</Button>
          <Onward module={content.module.id} place={place} endsModule={endsModule} />
        </div>
      </Foot>
    </>
  );
}

interface OnwardProps {
  readonly module: string;
  readonly place: SectionPlace | undefined;
  readonly endsModule: boolean;
}

/** The main action at the end: the next section, or else the check. After the last deeper section it is the module. */
function Onward({ module, place, endsModule }: OnwardProps) {
  if (place?.next && !endsModule) {
    return (
      <Button variant="go" href={href(`/learn/${module}/${place.next.id}/`)}>
        Next: {place.next.title}
      </Button>
    );
  }
  return (
    <Button variant="go" href={href(place?.isDeeper ? `/learn/${module}/` : `/check/${module}/`)}>
      {place?.isDeeper ? 'Back to the module' : 'Take the check'}
    </Button>
  );
}
