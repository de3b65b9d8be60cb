import type { Question } from '#content/track.ts';
import { designReviewMarkdown } from '#optional/design/services/review-markdown.ts';
import { fullHref } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';

interface ExportButtonsProps {
  readonly editor: WritingEditor;
  readonly questions: readonly Question[];
  readonly isDisabled: boolean;
}

/** Offers the review as Markdown, either as a file or copied to the clipboard. */
export function ExportButtons({ editor, questions, isDisabled }: ExportButtonsProps) {
  const { device } = useServices();
  const buildMarkdown = () => designReviewMarkdown(editor.finish(), questions, fullHref);
  const exportFile = async (): Promise<void> => {
    const isSaved = await saveFile(
      device,
      `${buildFileName(editor.text('system'))}.md`,
      'text/markdown',
      buildMarkdown(),
    );
    if (isSaved) announce('Design review exported.');
  };
  return (
    <>
      <CopyButton isDisabled={isDisabled} getText={buildMarkdown} failureHint="Export the file instead.">
        Copy
      </CopyButton>
      <Button variant="go" isDisabled={isDisabled} onClick={() => void exportFile()}>
        <span>
          Export<span class="hidden-text"> as Markdown</span>
        </span>
      </Button>
    </>
  );
}

/**
 * Returns a name such as "design-review-checkout", with no extension. It has at most 60 characters, all of which every
 * file system allows.
 */
function buildFileName(systemName: string): string {
  const words = systemName.normalize('NFKD').match(/[A-Za-z0-9]+/g) ?? [];
  return ['design-review', ...words].join('-').toLowerCase().slice(0, 60);
}
