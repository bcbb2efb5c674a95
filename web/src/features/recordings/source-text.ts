/** The text of opened files. It is kept in memory, because the next test run may overwrite a file while it is shown. */

import type { Source, SourceLines } from '../../engine/recording/types';
import { decoderOf } from '../../storage/file';

/** Longer lines are shortened for display. */
const SHOWN_CHARACTERS_MAX = 2_000;

/** Whole lines, starting at `line`, without the last line break. */
export interface Block extends Source {
  readonly text: string;
  readonly count: number;
}

export class SourceText implements SourceLines {
  readonly names: string[] = [];
  private readonly blocks: Block[] = [];
  private decoder: TextDecoder | undefined;
  private partialLine = '';
  private nextLine = 1;
  private split: { readonly block: Block; readonly lines: readonly string[] } | undefined;

  startFile(name: string): void {
    this.names.push(name);
    this.decoder = undefined;
    this.nextLine = 1;
  }

  /** Adds the next bytes of the current file. Returns the lines that they complete. */
  push(bytes: Uint8Array, last: boolean): Block | undefined {
    this.decoder ??= decoderOf(bytes);
    const added = this.decoder.decode(bytes, { stream: !last });
    const end = last && !added.endsWith('\n') ? added.length : added.lastIndexOf('\n');
    if (end < 0) {
      this.partialLine += added;
      return undefined;
    }
    const text = this.partialLine + added.slice(0, end);
    this.partialLine = added.slice(end + 1);
    let count = 1;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
    const block = { file: this.names.length - 1, line: this.nextLine, text, count };
    this.nextLine += count;
    this.blocks.push(block);
    return block;
  }

  line({ file, line }: Source): string | undefined {
    const block = this.blocks.find(
      (block) => block.file === file && line >= block.line && line < block.line + block.count,
    );
    if (!block) return undefined;
    if (this.split?.block !== block) this.split = { block, lines: block.text.split('\n') };
    const text = (this.split.lines[line - block.line] ?? '').trimEnd();
    return text.length > SHOWN_CHARACTERS_MAX ? `${text.slice(0, SHOWN_CHARACTERS_MAX)}…` : text;
  }

  /** Yields the lines that contain `query` in any case, block by block, so that the caller can pause. */
  *search(query: string): Generator<Source[]> {
    const wanted = query.toLowerCase();
    for (const { file, line, text } of this.blocks) {
      const lower = text.toLowerCase();
      yield lower.includes(wanted)
        ? lower.split('\n').flatMap((one, at) => (one.includes(wanted) ? { file, line: line + at } : []))
        : [];
    }
  }
}
