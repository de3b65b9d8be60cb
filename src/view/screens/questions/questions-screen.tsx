import type { CaseBank, Drawings, ModuleSummary, QuestionPages } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question } from '#content/track.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { CaseLinks, CaseMarks, useCaseResults, type CaseResults } from './case-results.tsx';
import { DesignReviewTile } from './design-review-tile.tsx';
import styles from './questions-screen.module.css';

const loadQuestionsTable = async () => (await import('#view/features/questions/questions-table.tsx')).QuestionsTable;

interface QuestionsData {
  readonly pages: QuestionPages;
  readonly modules: readonly ModuleSummary[];
  readonly drawings: Drawings;
  readonly caseBank: CaseBank | undefined;
}

export const questionsScreen: Screen<QuestionsData> = {
  load: async (_params, content) => {
    const [pages, { modules }, drawings, caseBank] = await Promise.all([
      content.questions(),
      content.track(),
      content.drawings(),
      content.cases(),
    ]);
    if (pages.questions.length === 0) return undefined;
    const texts = pages.questions.map(({ why, examples, traps }) => [why, examples, traps]);
    return {
      pages: { ...pages, sources: listCitedSources([pages.intro, texts], pages.sources) },
      modules,
      drawings,
      caseBank,
    };
  },
  title: () => 'Questions to ask',
  View: QuestionsView,
};

/** The table of questions, followed by links to ways of using them. */
function QuestionsView({ data }: { readonly data: QuestionsData }) {
  const { intro, questions, workedExamples, sources, models } = data.pages;
  const caseResults = useCaseResults(data.caseBank);
  return (
    <ReferencesProvider sources={sources}>
      <div class={classNames('page', styles.page)} data-columns data-hue={data.modules.at(-1)?.hue}>
        <PageHeader
          title="Questions to ask"
          back={{ path: '/practise/', name: 'Practise' }}
          end={
            <Button variant="quiet" onClick={() => print()}>
              Print<span class="hidden-text"> this table</span>
            </Button>
          }
        />
        <div class={`box lines ${styles.table}`} id="table">
          <p class={`quiet ${styles.columns}`} aria-hidden>
            <span>Question</span> <span>Why it matters</span>
          </p>
          {questions.map((question) => (
            <QuestionRow key={question.id} {...{ question, data, caseResults }} />
          ))}
        </div>
        <div class="stack loose">
          <Prose as="p" class="quiet" text={intro} />
          <ClosingSectionTile {...data} />
          <DesignReviewTile pages={data.pages} />
          <RowList>
            {models.length > 0 && <LinkRow href={href('/design/')}>Test your design</LinkRow>}
            {workedExamples.length > 0 && <ExampleLinks examples={workedExamples} />}
            {sources.length > 0 && (
              <CollapsibleRow title="Sources" end={sources.length}>
                <SourceList sources={sources} />
              </CollapsibleRow>
            )}
          </RowList>
        </div>
      </div>
      <PrintOnly load={loadQuestionsTable} props={{ questions, hasAnswerColumn: true }} />
    </ReferencesProvider>
  );
}

/** Links to the course's closing section, if there is one. It's among a module's optional (`deeper`) sections. */
function ClosingSectionTile({ modules, drawings }: QuestionsData) {
  const module = modules.find(({ deeper }) => deeper.some(({ isClosing }) => isClosing));
  const section = module?.deeper.find(({ isClosing }) => isClosing);
  if (!module || !section) return null;
  return (
    <Tile
      href={href(`/learn/${module.id}/${section.id}/`)}
      picture={<DrawingView drawing={drawings[`section:${section.id}`]} isDecorative />}
      kicker={`Try them out · ${section.minutes} min`}
      title={section.title}
    />
  );
}

function ExampleLinks({ examples }: { readonly examples: QuestionPages['workedExamples'] }) {
  return (
    <CollapsibleRow title="Worked examples" end={examples.length}>
      <ul class={classNames('chips', styles.links)}>
        {examples.map(({ id, title }) => (
          <li key={id}>
            <a href={href(`/questions/review/#${id}`)}>{title}</a>
          </li>
        ))}
      </ul>
    </CollapsibleRow>
  );
}

interface QuestionRowProps {
  readonly question: Question;
  readonly data: QuestionsData;
  readonly caseResults: CaseResults | undefined;
}

/** A question, why it matters and how its cases went. It expands to show any examples, traps and links. */
function QuestionRow({ question, data, caseResults }: QuestionRowProps) {
  const { id, text, why, section, examples, traps, links, concepts } = question;
  const { titles } = data.pages;
  const furtherReading = [...new Set([...links.map(({ to }) => to), ...concepts])].filter(
    (target) => target !== section,
  );
  const results = caseResults?.filter(({ item }) => item.question === id);
  const summary = (
    <div class={styles.summary}>
      <div class={styles.row}>
        <h2 id={id}>{text}</h2> <span class="quiet">{markupToPlainText(why)}</span>
      </div>{' '}
      <CaseMarks results={results} />
    </div>
  );
  if (!section && !results?.length && examples.length + traps.length + furtherReading.length === 0) {
    return <div class={styles.plain}>{summary}</div>;
  }
  return (
    <Disclosure summary={summary}>
      <CaseLinks results={results} />
      <BulletList title="For example" texts={examples} />
      <BulletList title="Traps" texts={traps.map((trap) => trap.text)} />
      {section && <Button href={href(resolveQuestionLink(section, data.modules))}>Read “{titles[section]}”</Button>}
      {furtherReading.length > 0 && (
        <>
          <h3 class="kicker">Learn more</h3>
          <ul class={classNames('chips', styles.links)}>
            {furtherReading.map((target) => (
              <li key={target}>
                <a href={href(resolveQuestionLink(target, data.modules))}>
                  {titles[target] ?? links.find((link) => link.to === target)?.text}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
    </Disclosure>
  );
}

function BulletList({ title, texts }: { readonly title: string; readonly texts: readonly string[] }) {
  if (texts.length === 0) return null;
  return (
    <>
      <h3 class="kicker">{title}</h3>
      <ul class={`bullets ${styles.texts}`}>
        {texts.map((text) => (
          <Prose as="li" key={text} text={text} />
        ))}
      </ul>
    </>
  );
}

/**
 * Returns the path for a question's link, whose target is a section, a concept, or a paragraph in either
 * (`page#paragraph`).
 */
export function resolveQuestionLink(target: string, modules: readonly ModuleSummary[]): string {
  const [pageId = ''] = target.split('#');
  // `deeper` lists a module's optional sections. If no module has the page, it's a concept.
  const moduleId = modules.find(({ sections, deeper }) => [...sections, ...deeper].some(({ id }) => id === pageId))?.id;
  if (target.includes('#')) return getParagraphPath(target, moduleId ?? '');
  return moduleId === undefined ? `/concepts/${target}/` : `/learn/${moduleId}/${target}/`;
}
