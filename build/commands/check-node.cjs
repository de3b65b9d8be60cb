// Ends the process on an unsupported version of Node. This file is CommonJS with old syntax, so that any version can
// preload it with `node -r`, even one that can't run the TypeScript that follows.
const { engines } = require('../../package.json');

const minMajor = parseInt(engines.node.replace('>=', ''), 10);
if (parseInt(process.versions.node, 10) < minMajor) {
  console.error(
    `Quorum needs Node ${minMajor} or newer, but this is Node ${process.versions.node}. Get it from nodejs.org, then run the command again.`,
  );
  process.exit(1);
}
