/** A plugin of the package's build, for modules that find the files beside them by their URL. */
import { dirname, posix, relative } from 'node:path';
import type { Plugin } from 'rolldown';

/** Each module under `root` keeps the URL that it would have if it were not bundled. */
export function ownUrls(root: string): Plugin {
  const pathOf = (id: string): string => relative(root, id).replace(/\.ts$/, '.js');
  return {
    name: 'own-urls',
    // Both hooks keep every line where it is, and so the source map.
    transform: {
      filter: { id: /\.ts$/, code: 'import.meta.url' },
      handler: (code, id) => ({
        code: code.replaceAll('import.meta.url', `${placeholder}(${JSON.stringify(pathOf(id))})`),
        map: null,
      }),
    },
    renderChunk: (code, { fileName }) => ({
      code: code.replace(placeholders, (_, path: string) => {
        const from = posix.relative(dirname(fileName), path);
        return `new URL(${JSON.stringify(from)}, import.meta.url).href`;
      }),
      map: null,
    }),
  };
}

const placeholder = '__urlOfModule';
const placeholders = new RegExp(`${placeholder}\\("([^"]+)"\\)`, 'g');
