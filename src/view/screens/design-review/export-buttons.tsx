import type { Question } from '#content/track.ts';
import { designReviewMarkdown } from '#device/services/design-review/review-markdown.ts';
import { fullHref } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';

interface ExportButtonsProps {
  readonly review: WritingEditor;
  readonly questions: readonly Question[];
  readonly isDisabled: boolean;
}

/** Offers the review as Markdown, either as a file or copied to the clipboard. */
export function ExportButtons({ review, questions, isDisabled }: ExportButtonsProps) {
  const { device } = useServices();
  const text = () => designReviewMarkdown(review.finish(), questions, fullHref);
  const save = async (): Promise<void> => {
    const isSaved = await saveFile(device, `${fileNameOf(review.text('system'))}.md`, 'text/markdown', text());
    if (isSaved) announce('Review exported.');
  };
  return (
    <>
      <CopyButton isDisabled={isDisabled} text={text} failureHint="Export the file instead.">
        Copy
      </CopyButton>
      <Button variant="go" isDisabled={isDisabled} onClick={() => void save()}>
        <span>
          Export<span class="hidden-text"> as Markdown</span>
        </span>
      </Button>
    </>
  );
}

/** Makes a file name such as "design-review-checkout", which only has characters that every file system allows. */
function fileNameOf(system: string): string {
  const words = system.normalize('NFKD').match(/[A-Za-z0-9]+/g) ?? [];
  return ['design-review', ...words].join('-').toLowerCase().slice(0, 60);
}
