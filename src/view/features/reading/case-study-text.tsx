import { openingCaseToBlocks, type OpeningCase } from '#content/lessons/opening-case.ts';
import { ProseBlock } from './prose-block.tsx';

/** The illustrated frames and paragraphs of the case study that opens a module, without its title. */
export const CaseStudyText = ({ openingCase }: { readonly openingCase: OpeningCase }) => (
  <>
    {openingCaseToBlocks(openingCase).map((block) => (
      <ProseBlock key={block.id} block={block} hasAnchorId={false} records={[]} />
    ))}
  </>
);
