import { parseArguments } from '../commands/parse-arguments.ts';

/** Parses the arguments of `npm run field`, which `commands/field.ts` documents. */
export const parseFieldArguments = () =>
  parseArguments({
    options: {
      write: { type: 'boolean', default: false },
      lists: { type: 'boolean', default: false },
      blocks: { type: 'boolean', default: false },
      zsh: { type: 'boolean', default: false },
    },
    allowPositionals: true,
  });
