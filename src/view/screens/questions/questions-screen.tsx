import type { Drawings, ModuleSummary, QuestionPages } from '#content/compiled.ts';
import type { Question } from '#content/track.ts';
import { Prose } from '#figures/prose.tsx';
import { href } from '#services/device/navigation-service.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import { Tile } from '#ui/drawing/tile.tsx';
import { SourceList } from '#ui/text/source-list.tsx';
import { classNames } from '#ui/styles/class-names.ts';
import { citedOrder } from '#features/reading/cited-order.ts';
import { FoldRow, Rows } from '#features/page/fold-row.tsx';
import grid from '#features/page/tile-grid.module.css';
import { PageHeader } from '#features/page/page-header.tsx';
import { References } from '#features/reading/references.tsx';
import type { Screen } from '#features/page/screen.ts';
import { linkPath } from './link-path.ts';
import { QuestionsTable } from './questions-table.tsx';
import { ReviewTile } from './review-tile.tsx';
import styles from './questions-screen.module.css';

export interface QuestionsData {
  readonly pages: QuestionPages;
  readonly modules: readonly ModuleSummary[];
  readonly drawings: Drawings;
}

export const questionsScreen: Screen<QuestionsData> = {
  load: async (_params, content) => {
    const [pages, { modules }, drawings] = await Promise.all([
      content.questions(),
      content.track(),
      content.drawings(),
    ]);
    const texts = pages.questions.map(({ why, examples, traps }) => [why, examples, traps]);
    return { pages: { ...pages, sources: citedOrder([pages.intro, texts], pages.sources) }, modules, drawings };
  },
  title: () => 'Your system',
  View: QuestionsView,
};

/** The same page at the address of the models. */
export const modelsScreen: Screen<QuestionsData> = { ...questionsScreen, title: () => 'Try your design' };

/** Everything that applies the course to the learner's work: the questions to ask, design reviews and the design models. */
function QuestionsView({ data }: { readonly data: QuestionsData }) {
  const { intro, questions, workedExamples, sources, models } = data.pages;
  const hasModels = !import.meta.env.WITHOUT_LAB && models.length > 0;
  return (
    <References sources={sources}>
      <div class={classNames('page', styles.page)} data-columns={hasModels || undefined}>
        <PageHeader title="Your system" back={{ path: '/practise/', name: 'Practise' }} />
        <div class={`stack loose ${styles.asking}`} data-hue={data.modules.at(-1)?.hue}>
          <div data-print="no">
            <ReviewTile questions={questions} />
          </div>
          <QuestionsTable questions={questions} />
        </div>
        {hasModels && <Models data={data} />}
        <div class={styles.more} data-print="no">
          <Rows>
            <FoldRow title="Examples and traps">
              <Prose as="p" class="read" text={intro} />
              <div class={styles.cards}>
                {questions.map((question, index) => (
                  <QuestionCard key={question.id} question={question} number={index + 1} data={data} />
                ))}
              </div>
            </FoldRow>
            {workedExamples.length > 0 && <ExampleLinks examples={workedExamples} />}
            {sources.length > 0 && (
              <FoldRow title="Sources" end={sources.length}>
                <SourceList sources={sources} />
              </FoldRow>
            )}
          </Rows>
        </div>
      </div>
    </References>
  );
}

function Models({ data: { pages, modules, drawings } }: { readonly data: QuestionsData }) {
  return (
    <section class={`stack roomy ${styles.models}`} id="models" data-print="no">
      <h2>Try your design</h2>
      <p class="quiet">
        Enter your settings, and watch the shortest way in which they go wrong. Nothing leaves this device.
      </p>
      <ul class={grid.above}>
        {pages.models.map(({ id, title, module }) => (
          <li key={id}>
            <Tile
              href={href(`/design/${id}/`)}
              hue={modules.find((each) => each.id === module)?.hue}
              layout="above"
              picture={<DrawingView drawing={drawings[`design:${id}`]} isDecorative />}
              title={title}
            />
          </li>
        ))}
      </ul>
      {pages.incidents > 0 && (
        <Rows>
          <LinkRow href={href('/outages/')} end={pages.incidents}>
            Real outages
          </LinkRow>
        </Rows>
      )}
    </section>
  );
}

function ExampleLinks({ examples }: { readonly examples: QuestionPages['workedExamples'] }) {
  return (
    <FoldRow title="Worked examples" end={examples.length}>
      <ul class={classNames('chips', styles.links)}>
        {examples.map(({ id, title }) => (
          <li key={id}>
            <a href={href(`/questions/review/#${id}`)}>{title}</a>
          </li>
        ))}
      </ul>
    </FoldRow>
  );
}

interface QuestionCardProps {
  readonly question: Question;
  readonly number: number;
  readonly data: QuestionsData;
}

function QuestionCard({
  question: { id, text, why, examples, traps, links, concepts },
  number,
  data,
}: QuestionCardProps) {
  const { titles } = data.pages;
  const more = concepts.filter((concept) => !links.some(({ to }) => to === concept));
  return (
    <section class={`stack ${styles.card}`} id={id} aria-labelledby={`${id}-text`}>
      <p class="kicker">Question {number}</p>
      <h3 id={`${id}-text`}>{text}</h3>
      <Prose as="p" class={styles.why} text={why} />
      <h4 class="kicker quiet">For example</h4>
      <Texts texts={examples} />
      <h4 class="kicker quiet">Traps</h4>
      <Texts texts={traps} />
      <h4 class="kicker quiet">More about it</h4>
      <ul class={classNames('chips', styles.links)}>
        {links.map(({ to, text: words }) => (
          <li key={to}>
            <a href={href(linkPath(to, data.modules))}>{titles[to] ?? words}</a>
          </li>
        ))}
        {more.map((concept) => (
          <li key={concept}>
            <a href={href(`/concepts/${concept}/`)}>{titles[concept] ?? concept}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Texts({ texts }: { readonly texts: readonly string[] }) {
  return (
    <ul class={`bullets ${styles.texts}`}>
      {texts.map((text) => (
        <Prose as="li" key={text} text={text} />
      ))}
    </ul>
  );
}
