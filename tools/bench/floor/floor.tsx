/** A minimal Preact page, which `first-visit.bench.ts` uses as the baseline for a first visit. */
import { render } from 'preact';

const root = document.getElementById('app');
if (root) render(<p>You pressed Pay. Nothing came back. Were you charged?</p>, root);
