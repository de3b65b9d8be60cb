import type { ModuleContent } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module } from '#content/track.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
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

/** The module's cards and supporting text, in one collapsible row. */
export function AboutModule({ content, sources, conceptNames }: AboutModuleProps) {
  const { module, summary } = content;
  const isWritten = module.status === 'complete';
  return (
    <RowList>
      <CollapsibleRow title="About this module">
        <BulletList title="What you’ll learn" texts={module.objectives} />
        {summary.keyConcepts.length > 0 && (
          <ul class="chips" aria-label="Key concepts" data-print="no">
            {summary.keyConcepts.map((conceptId) => (
              <li key={conceptId}>
                <a href={href(`/concepts/${conceptId}/`)}>{conceptNames[conceptId] ?? conceptId}</a>
              </li>
            ))}
          </ul>
        )}
        <div class="stack" data-print="no">
          <div class="lines">
            <LinkRow href={href(`/cards/?module=${module.id}`)}>This module’s cards</LinkRow>
            <LinkRow href={href(`/cards/cram/?module=${module.id}`)}>Cram this module</LinkRow>
            <LinkRow href={href('/you/settings/#deadline')}>Set a deadline</LinkRow>
          </div>
          {isWritten && <Button onClick={() => print()}>Print this module</Button>}
        </div>
        {isWritten && <Background content={content} />}
        {sources.length > 0 && (
          <>
            <h3>Sources</h3>
            <SourceList sources={sources} />
          </>
        )}
      </CollapsibleRow>
    </RowList>
  );
}

function Background({ content: { module, summary, sources } }: Pick<AboutModuleProps, 'content'>) {
  const { openingCase, takeaways = [], mistakes = [], didYouKnow = [], furtherReading = [] } = module;
  return (
    <>
      {openingCase && (
        // If the first section is an article, it already starts with the case study's frames, so don't print them twice.
        <div class="stack loose" data-print={openingCase.frames && summary.sections[0]?.isText ? 'no' : undefined}>
          <h3>Case study: {openingCase.title}</h3>
          <CaseStudyText openingCase={openingCase} />
        </div>
      )}
      {!summary.hasRevisionSheet && <BulletList title="Key takeaways" texts={takeaways} />}
      <Mistakes mistakes={mistakes} />
      <BulletList title="Did you know?" texts={didYouKnow} />
      {furtherReading.length > 0 && (
        <>
          <h3>Further reading</h3>
          <FurtherReading readings={furtherReading} sources={sources} />
        </>
      )}
    </>
  );
}

interface BulletListProps {
  readonly title: string;
  readonly texts: readonly { readonly id: string; readonly text: string }[];
}

function BulletList({ title, texts }: BulletListProps) {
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
        {mistakes.map(({ id, said: myth, instead: correction }) => (
          <div key={id}>
            <dt>
              <b>Myth:</b> <Prose text={myth} />
            </dt>
            <dd>
              <b>In fact:</b> <Prose text={correction} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
