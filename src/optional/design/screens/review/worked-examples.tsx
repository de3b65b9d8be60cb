import { useEffect, useState } from 'preact/hooks';
import type { QuestionPages } from '#content/compiled.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { Prose } from '#view/figures/prose.tsx';
import { useServices } from '#device/services/services.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import styles from './design-review-screen.module.css';

/**
 * Finished reviews of well-known kinds of system, for the learner to read as examples. The URL's fragment can select
 * the example to open.
 */
export function WorkedExamples({
  pages,
  onOpen,
}: {
  readonly pages: QuestionPages;
  /** Called with an example's ID when it's expanded. */
  readonly onOpen: (id: string) => void;
}) {
  const [linkedExampleId, setLinkedExampleId] = useState('');
  const { navigation } = useServices();
  useEffect(() => setLinkedExampleId(navigation.currentUrl().fragment), []);
  useUrlSync({
    onChange: ({ fragment }) => pages.workedExamples.some(({ id }) => id === fragment) && setLinkedExampleId(fragment),
  });
  return (
    <section class={classNames('stack', styles.examples)} aria-labelledby="examples">
      <h2 id="examples" class={styles.listTitle}>
        Read a worked example
      </h2>
      <Sheet tone="list">
        {pages.workedExamples.map((example) => (
          <div key={example.id} id={example.id}>
            <Disclosure
              summary={example.title}
              isOpen={example.id === linkedExampleId}
              onToggle={(isOpen) => isOpen && onOpen(example.id)}
            >
              <Example example={example} pages={pages} />
            </Disclosure>
          </div>
        ))}
      </Sheet>
    </section>
  );
}

interface ExampleProps {
  readonly example: WorkedExample;
  readonly pages: QuestionPages;
}

function Example({ example: { system, answers }, pages: { questions, sources, meanings } }: ExampleProps) {
  const citedSources = listCitedSources([system, answers], sources);
  return (
    <ReferencesProvider sources={citedSources} meanings={meanings}>
      <Prose as="p" class="read" text={system} />
      {questions.map(({ id, text }, index) => {
        // An example may skip a question. The remaining questions keep their numbers from the table of questions.
        const answer = answers.find(({ question }) => question === id);
        return (
          answer && (
            <div key={id}>
              <h3>
                {index + 1}. {text}
              </h3>
              <Prose as="p" class="read" text={answer.text} />
            </div>
          )
        );
      })}
      {citedSources.length > 0 && <SourceList sources={citedSources} />}
    </ReferencesProvider>
  );
}
