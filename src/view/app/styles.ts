/**
 * Loads the order of the CSS layers and the styles that belong to no component. It must be imported before any
 * component.
 */
import '#view/ui/styles/layers.css';
import '#view/ui/styles/tokens.css';
import '#view/ui/styles/base.css';
import '#view/ui/styles/layout.css';
import '#view/ui/styles/prose.css';
import '#view/ui/styles/reading.css';
import '#view/ui/styles/print.css';
