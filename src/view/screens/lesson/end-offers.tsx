import { useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { PracticeLink } from '#content/compiled.ts';
import { isArticle } from '#content/lessons/lesson.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { renderReferenceRow, useReferencePages } from '#view/features/reading/reference-links.tsx';
import { FurtherReading } from '#view/features/reading/further-reading.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { CAME_FROM, href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { TextBlock } from './text-block.tsx';
import styles from './lesson-end.module.css';
import type { LessonModel } from './lesson-model.ts';
import { listMissedSteps, listStepsToRepeat } from './lesson-navigation.ts';
import {
  YOUR_SYSTEM_ID,
  listEndingConcepts,
  ONE_PAGE_ID,
  getLessonPath,
  listUnplayedExtraSteps,
  type LessonData,
} from './lesson-positions.ts';
import { buildPuzzlePath, findOfferedPuzzle, isSolvedPuzzle, type LoadedDay } from './puzzle-offer.tsx';

const loadYourAnswer = async () => (await import('./your-answer-field.tsx')).YourAnswerField;

export interface LessonEndProps extends LessonData {
  readonly model: LessonModel;
  readonly day: LoadedDay;
}

/**
 * The follow-up options at the end of a section. Extra material is collapsed under "Go deeper", so that retrying missed
 * steps stands out.
 */
export function LessonEndOffers(props: LessonEndProps) {
  const { model } = props;
  const state = model.state.value;
  const retryCount = listStepsToRepeat(state).length;
  // If some of the steps were only revealed, the title doesn't call them missed.
  const retryTitle = listMissedSteps(state).length === retryCount ? 'Retry what you missed' : 'Try again on your own';
  return (
    <div class={`box lines ${styles.offers}`}>
      {retryCount > 0 && renderOffer(retryTitle, formatCount(retryCount, 'step'), model.startRetryRound)}
      {isArticle(state.section) && renderOffer('Back to the article', '', () => model.goTo(0))}
      <GoDeeper {...props} />
    </div>
  );
}

const renderOffer = (title: string, detail: string, onClick: () => void) => (
  <button type="button" class={styles.offer} onClick={onClick}>
    <span>{title}</span>
    <span class="quiet">
      {WORD_SEPARATOR}
      {detail}
    </span>
  </button>
);

function renderPracticeRow(link: PracticeLink, { model, day }: LessonEndProps) {
  const { kind, id, title } = link;
  const path = kind === 'puzzle' ? buildPuzzlePath(link, model) : `/outages/${id}/`;
  return (
    <LinkRow key={path} href={href(path)} end={isSolvedPuzzle(link, day) ? 'solved' : undefined}>
      {kind === 'puzzle' ? 'Puzzle' : 'Outage'}: {title}
    </LinkRow>
  );
}

/** Only render this while "Go deeper" is expanded, because the blocks may have to load a recorded run. */
function AtWorkBlocks({ content, section: { atWork = [] } }: LessonEndProps) {
  const sources = useMemo(() => listCitedSources(atWork, content.sources), []);
  return (
    <ReferencesProvider sources={sources} meanings={content.meanings}>
      <h2>At work</h2>
      {atWork.map((block) => (
        <TextBlock key={block.id} block={block} content={content} />
      ))}
      {sources.length > 0 && <SourceList sources={sources} />}
    </ReferencesProvider>
  );
}

/**
 * A disclosure with the section's extra material. It expands if the URL fragment points to the question about the
 * learner's own system, as a link from a note does.
 */
function GoDeeper(props: LessonEndProps) {
  const { content, section, model } = props;
  const { navigation } = useServices();
  const [isLinked, setIsLinked] = useState(() => navigation.currentUrl().fragment === YOUR_SYSTEM_ID);
  useUrlSync({ onChange: ({ fragment }) => setIsLinked((wasLinked) => wasLinked || fragment === YOUR_SYSTEM_ID) });
  const isOpen = isLinked || model.state.value.unfolded.includes(section.id);
  const toggle = (isNowOpen: boolean): void => {
    model.setExpanded(section.id, isNowOpen);
    setIsLinked(false);
  };
  const unplayedCount = listUnplayedExtraSteps(model.state.value).length;
  const unplayedLabel = unplayedCount > 0 ? formatCount(unplayedCount, 'more step') : null;
  const { id, module, title, ask, furtherReading } = section;
  const target = { key: `${id}#${YOUR_SYSTEM_ID}`, module, title, quote: markupToPlainText(ask?.text ?? '') };
  return (
    <Disclosure
      summary={<>Go deeper {!isOpen && <span class="quiet">{unplayedLabel}</span>}</>}
      isOpen={isOpen}
      onToggle={toggle}
    >
      <div class="lines">
        {section.extraTitle && renderOffer(section.extraTitle, unplayedLabel ?? 'played', model.goToExtraSteps)}
        <DeeperLinks {...props} />
      </div>
      {isOpen && section.atWork && <AtWorkBlocks {...props} />}
      {ask && (
        <section id={YOUR_SYSTEM_ID} class="stack">
          <h2>Ask this about your system</h2>
          <Prose as="p" class="read" id={`${YOUR_SYSTEM_ID}-question`} text={ask.text} />
          <Deferred load={loadYourAnswer} props={{ target, describedBy: `${YOUR_SYSTEM_ID}-question` }} />
        </section>
      )}
      {furtherReading && <h2>Further reading</h2>}
      {furtherReading && <FurtherReading readings={furtherReading} sources={content.sources} />}
    </Disclosure>
  );
}

/** The links under "Go deeper". They leave out the puzzle that the wrap-up already shows as a tile. */
function DeeperLinks(props: LessonEndProps) {
  const { content, section, day } = props;
  const offeredPuzzle = findOfferedPuzzle(props, day);
  const { id, ask } = section;
  const { navigation } = useServices();
  const referencePages = useReferencePages({ section: id });
  return (
    <>
      {content.practice
        .filter((link) => link.section === id && link !== offeredPuzzle)
        .map((link) => renderPracticeRow(link, props))}
      {listEndingConcepts(props).map((concept) => (
        <LinkRow
          key={concept.id}
          href={href(`/concepts/${concept.id}/`)}
          onClick={() => navigation.setNextEntryState(CAME_FROM, 'section')}
        >
          More on {concept.name}
        </LinkRow>
      ))}
      {!isArticle(section) && (
        <LinkRow href={href(`${getLessonPath(section)}#${ONE_PAGE_ID}`)}>
          Read as one page{content.sources.length > 0 && ', with its sources'}
        </LinkRow>
      )}
      {ask && <LinkRow href={href(`/questions/#${ask.question}`)}>Questions to ask</LinkRow>}
      <LinkRow href={href(`/cards/?from=section:${id}`)}>View cards</LinkRow>
      {content.designs
        .filter((link) => link.section === id)
        .map((link) => (
          <LinkRow key={link.id} href={href(`/design/${link.id}/`)} end="your settings">
            Try it: {link.title}
          </LinkRow>
        ))}
      {referencePages.map(renderReferenceRow)}
    </>
  );
}
