/** Imports the CSS layer order and the global styles. This file must be imported before any component. */
import '#view/ui/styles/layers.css';
import '#view/ui/styles/tokens.css';
import '#view/ui/styles/base.css';
import '#view/ui/styles/layout.css';
import '#view/ui/styles/prose.css';
import '#view/ui/styles/reading.css';
import '#view/ui/styles/print.css';
