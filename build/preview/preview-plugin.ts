import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Serves `/dev/`, where authors can preview a single question, card, step, figure or puzzle. The plugin only applies to
 * the dev server, so none of that page's code can end up in the built site.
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
        const appHtml = readFileSync(join(root, 'index.html'), 'utf8');
        const previewHtml = appHtml.replace('/src/main.tsx', '/build/preview/preview.tsx');
        response.setHeader('Content-Type', 'text/html');
        server.transformIndexHtml(url, previewHtml).then((html) => response.end(html), next);
      });
    },
  };
}
