import type { ModuleContent } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module } from '#content/track.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/device/navigation-service.ts';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { FurtherReading } from '#view/features/reading/further-reading.tsx';
import { CaseStudyText } from '#view/features/reading/case-study-text.tsx';
import styles from './module-screen.module.css';

interface AboutModuleProps {
  readonly content: ModuleContent;
  /** The sources that the page cites. */
  readonly sources: readonly Source[];
  /** Names of the key concepts by id. */
  readonly conceptNames: Readonly<Record<string, string>>;
}

/** The texts around the sections, in three folds: for before the reading, for after it, and for going further. */
export function AboutModule({ content, sources, conceptNames }: AboutModuleProps) {
  const { module, summary } = content;
  const isComplete = module.status === 'complete';
  const { openingCase, takeaways = [], mistakes = [], didYouKnow = [] } = module;
  const toRemember = [...(summary.hasRevisionSheet ? [] : takeaways), ...mistakes, ...didYouKnow];
  const hasReading = isComplete && Boolean(module.furtherReading?.length);
  return (
    <RowList>
      {(module.objectives.length + summary.keyConcepts.length > 0 || openingCase) && (
        <CollapsibleRow title="Overview">
          <Texts title="What you’ll learn" texts={module.objectives} />
          <ul class="chips" aria-label="Key concepts" data-print="no">
            {summary.keyConcepts.map((concept) => (
              <li key={concept}>
                <a href={href(`/concepts/${concept}/`)}>{conceptNames[concept] ?? concept}</a>
              </li>
            ))}
          </ul>
          {isComplete && openingCase && (
            // A text prints a case in frames as its first screen.
            <div class="stack loose" data-print={openingCase.frames && summary.sections[0]?.isText ? 'no' : undefined}>
              <h3>Case study: {openingCase.title}</h3>
              <CaseStudyText openingCase={openingCase} />
            </div>
          )}
        </CollapsibleRow>
      )}
      {isComplete && toRemember.length > 0 && (
        <CollapsibleRow title={summary.hasRevisionSheet ? 'Myths and surprises' : 'What to remember'}>
          {!summary.hasRevisionSheet && <Texts title="Key takeaways" texts={takeaways} />}
          <Mistakes mistakes={mistakes} />
          <Texts title="Did you know?" texts={didYouKnow} />
        </CollapsibleRow>
      )}
      {(hasReading || sources.length > 0) && (
        <CollapsibleRow title="Further reading and sources">
          {hasReading && <FurtherReading readings={module.furtherReading ?? []} sources={content.sources} />}
          {sources.length > 0 && (
            <>
              <h3>Sources</h3>
              <SourceList sources={sources} />
            </>
          )}
        </CollapsibleRow>
      )}
    </RowList>
  );
}

interface TextsProps {
  readonly title: string;
  readonly texts: readonly { readonly id: string; readonly text: string }[];
}

function Texts({ title, texts }: TextsProps) {
  if (texts.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul class="bullets">
        {texts.map(({ id, text }) => (
          <Prose as="li" key={id} text={text} />
        ))}
      </ul>
    </>
  );
}

function Mistakes({ mistakes }: { readonly mistakes: NonNullable<Module['mistakes']> }) {
  if (mistakes.length === 0) return null;
  return (
    <>
      <h3>Common misconceptions</h3>
      <dl class={`stack loose ${styles.mistakes}`}>
        {mistakes.map(({ id, said, instead }) => (
          <div key={id}>
            <dt>
              <b>Myth:</b> <Prose text={said} />
            </dt>
            <dd>
              <b>In fact:</b> <Prose text={instead} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
