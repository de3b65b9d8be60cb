import { useEffect, useState } from 'preact/hooks';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { loadParagraph, type ParagraphExcerpt } from './load-paragraph.ts';
import { getParagraphPath } from './paragraph-path.ts';
import { Paragraphs } from './paragraphs.tsx';
import styles from './prose-block.module.css';

/**
 * Quotes the paragraph that teaches a point, with a link to it. `paragraph` is a reference such as `section#block`, and
 * `module` is a module ID. Renders nothing while loading, or if the page that it refers to can't be loaded.
 */
export function LessonExcerpt({ paragraph, module }: { readonly paragraph: string; readonly module: string }) {
  const { content } = useServices();
  const [excerpt, setExcerpt] = useState<ParagraphExcerpt | null | undefined>();
  useEffect(
    () => void loadParagraph(content, paragraph, module).catch(nullIfUnavailable).then(setExcerpt),
    [paragraph],
  );
  if (!excerpt) return null;
  return (
    <section class={styles.incident}>
      <h2>From “{excerpt.title}”</h2>
      {excerpt.texts.map((text) => (
        <Paragraphs key={text} text={text} />
      ))}
      <p>
        <a href={href(getParagraphPath(paragraph, module))}>See the section</a>
      </p>
    </section>
  );
}
