import { useMemo, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { PracticeLink } from '#content/compiled.ts';
import { plainText } from '#content/markup.ts';
import { useAddress } from '#features/page/use-address.ts';
import { citedOrder } from '#features/reading/cited-order.ts';
import { referenceRow, useReferencePagesOf } from '#features/reading/reference-links.tsx';
import { References } from '#features/reading/references.tsx';
import { Prose } from '#figures/prose.tsx';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Deferred } from '#ui/layout/deferred.tsx';
import { SourceLine } from '#ui/text/source-line.tsx';
import { SourceList } from '#ui/text/source-list.tsx';
import { WORD_GAP } from '#ui/text/word-gap.ts';
import { AnyBlock } from './any-block.tsx';
import css from './lesson-end.module.css';
import type { LessonModel } from './lesson-model.ts';
import { missedSteps, stepsToRepeat } from './lesson-moves.ts';
import { ASK_ID, ONE_PAGE_ID, pathOf, unplayedSteps, type LessonData } from './lesson-places.ts';

const loadYourAnswer = async () => (await import('./your-answer.tsx')).YourAnswer;

export interface EndProps extends LessonData {
  readonly model: LessonModel;
}

/** What else a learner can do with a section. One outage is in sight, and what is seldom needed is folded. */
export function EndOffers(props: EndProps) {
  const { content, section, model } = props;
  const state = model.state.value;
  const [toRepeat, unplayed] = [stepsToRepeat(state).length, unplayedSteps(state).length];
  const repeatTitle = missedSteps(state).length === toRepeat ? 'Retry what you missed' : 'Try again on your own';
  const practice = content.practice.filter((link) => link.section === section.id && link !== puzzleOf(props));
  const outage = practice.find(({ kind }) => kind === 'outage');
  const isAtWorkOpen = state.unfolded.includes(section.id);
  return (
    <div class={`box lines ${css.offers}`}>
      {toRepeat > 0 && offer(repeatTitle, counted(toRepeat, 'step'), model.repeatMissed)}
      {outage && practiceRow(outage)}
      {section.extraTitle &&
        offer(section.extraTitle, unplayed > 0 ? counted(unplayed, 'more step') : 'played', model.playExtra)}
      {section.atWork && (
        <Disclosure summary="At work" isOpen={isAtWorkOpen} onToggle={(isOpen) => model.unfold(section.id, isOpen)}>
          {isAtWorkOpen && <AtWork {...props} />}
        </Disclosure>
      )}
      <More {...props} practice={practice.filter((link) => link !== outage)} />
    </div>
  );
}

/** The puzzle that stands beside the ending's main button. */
export const puzzleOf = ({ content, section }: LessonData): PracticeLink | undefined =>
  content.practice.find((link) => link.kind === 'puzzle' && link.section === section.id);

const offer = (title: string, amount: string, onClick: () => void) => (
  <button type="button" onClick={onClick}>
    <span>{title}</span>
    <span class="quiet">
      {WORD_GAP}
      {amount}
    </span>
  </button>
);

const practiceRow = ({ kind, id, title }: PracticeLink) => (
  <LinkRow key={`${kind} ${id}`} href={href(`/${kind}s/${id}/`)} end={kind}>
    Play it: {title}
  </LinkRow>
);

/** It is only rendered while its fold is open, because a recorded run has to be loaded. */
function AtWork({ content, section: { atWork = [] }, model }: EndProps) {
  const sources = useMemo(() => citedOrder(atWork, content.sources), []);
  return (
    <References sources={sources} meanings={content.meanings}>
      {atWork.map((block) => (
        <AnyBlock key={block.id} block={block} records={content.records} model={model} />
      ))}
      {sources.length > 0 && <SourceList sources={sources} />}
    </References>
  );
}

/** It is unfolded if the address names the question about the learner's own system, as the link of a note does. */
function More({ content, section, practice }: LessonData & { readonly practice: readonly PracticeLink[] }) {
  const { navigation } = useServices();
  const [isOpen, setOpen] = useState(() => navigation.address().fragment === ASK_ID);
  useAddress({ onChange: ({ fragment }) => setOpen((wasOpen) => wasOpen || fragment === ASK_ID) });
  const pages = useReferencePagesOf({ section: section.id });
  const { id, module, title, ask, furtherReading } = section;
  const place = { key: `${id}#${ASK_ID}`, module, title, quote: plainText(ask?.text ?? '') };
  return (
    <Disclosure summary="More on this section" isOpen={isOpen} onToggle={setOpen}>
      {ask && (
        <section id={ASK_ID} class="stack">
          <h2>Ask this about your system</h2>
          <Prose as="p" class="read" id={`${ASK_ID}-question`} text={ask.text} />
          <Deferred load={loadYourAnswer} props={{ place, describedBy: `${ASK_ID}-question` }} />
        </section>
      )}
      {furtherReading && <h2>Further reading</h2>}
      {furtherReading?.map(({ source: sourceId, text }) => {
        const source = content.sources.find((each) => each.id === sourceId);
        return (
          <div key={sourceId}>
            {source && <SourceLine source={source} />}
            <Prose as="p" text={text} />
          </div>
        );
      })}
      <div class="lines">
        <LinkRow href={href(`${pathOf(section)}#${ONE_PAGE_ID}`)}>
          Read as one page{content.sources.length > 0 && ', with its sources'}
        </LinkRow>
        {ask && <LinkRow href={href(`/questions/#${ask.question}`)}>Questions to ask</LinkRow>}
        <LinkRow href={href(`/cards/?from=section:${id}`)}>See its cards</LinkRow>
        {practice.map(practiceRow)}
        {content.designs
          .filter((link) => link.section === id)
          .map((link) => (
            <LinkRow key={link.id} href={href(`/design/${link.id}/`)} end="your settings">
              Try it: {link.title}
            </LinkRow>
          ))}
        {pages.map(referenceRow)}
      </div>
    </Disclosure>
  );
}
