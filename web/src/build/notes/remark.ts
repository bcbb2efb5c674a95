/** The plugin `raft-playground/remark`, also for MDX. */

import type { PluginOptions, Rendered } from '../../raft-figure.render';
import { isBlockInfo } from './block-info.mjs';
import { renderInFile } from './render-in-file';

interface Point {
  readonly line: number;
  readonly column: number;
}

/** What the plugin uses of mdast. */
interface MarkdownNode {
  readonly type: string;
  readonly lang?: string | null;
  readonly meta?: string | null;
  readonly value?: string;
  readonly position?: { readonly start: Point } | undefined;
  readonly data?: object;
  children?: MarkdownNode[];
}

/** What it uses of vfile. */
interface NotesFile {
  readonly path?: string;
  fail(reason: string, place: Point, origin: string): never;
}

/** MDX takes no raw HTML, so this is a tree. The still is an image, because React renames the attributes of SVG. */
function elementOf({ attributes, svg, alt, width, caption }: Rendered): object {
  const src = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;
  const style = 'display:block;margin:auto;max-width:100%;object-fit:contain';
  return {
    hName: 'raft-figure',
    // hast knows `autoplay` from videos, and drops it if it is empty.
    hProperties: { ...attributes, ...('autoplay' in attributes && { autoplay: 'true' }) },
    hChildren: [
      { type: 'element', tagName: 'img', properties: { slot: 'still', src, alt, width, style }, children: [] },
      { type: 'text', value: caption },
    ],
  };
}

function figureOf({ value = '', position }: MarkdownNode, file: NotesFile, options: PluginOptions): MarkdownNode {
  const result = renderInFile(value, file.path, options);
  if (!('mistake' in result)) return { type: 'raftFigure', data: elementOf(result), position };
  const line = (position?.start.line ?? 0) + result.line;
  // Some tools print only the reason, so it names the place too.
  const place = file.path ? `${file.path}:${line}` : `line ${line}`;
  return file.fail(`${place}: ${result.mistake}`, { line, column: position?.start.column ?? 1 }, 'raft:block');
}

export default function raft(options?: PluginOptions | null): (tree: MarkdownNode, file: NotesFile) => void {
  return function replaceBlocks({ children = [] }, file) {
    for (const [at, node] of children.entries()) {
      if (node.type === 'code' && isBlockInfo([node.lang, node.meta].join(' ')))
        children[at] = figureOf(node, file, options ?? {});
      else replaceBlocks(node, file);
    }
  };
}
