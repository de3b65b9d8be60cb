import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Serves `/dev/`, where authors look at a single question, card, step, figure or puzzle. The plugin only applies to the
 * development server, so nothing of that page can get into the built site.
 */
export function previewPlugin(): Plugin {
  return {
    name: 'quorum-preview',
    apply: 'serve',

    configureServer(server) {
      const { root, base } = server.config;
      server.middlewares.use((request, response, next) => {
        const url = request.url ?? '';
        if (!url.startsWith(`${base}dev/`)) return next();
        const app = readFileSync(join(root, 'index.html'), 'utf8');
        const page = app.replace('/src/main.tsx', '/build/preview/preview.tsx');
        response.setHeader('Content-Type', 'text/html');
        server.transformIndexHtml(url, page).then((html) => response.end(html), next);
      });
    },
  };
}
