/** Copies a text; refused where the browser does not allow it. Without a secure connection there is no clipboard at all. */
export function copyText(text: string): Promise<void> {
  const { clipboard } = navigator as { clipboard?: Clipboard };
  return clipboard ? clipboard.writeText(text) : Promise.reject(new Error('no clipboard'));
}

export type CopyText = typeof copyText;

/**
 * For a text that `work` has only after an `await`. WebKit allows a write only within the click or key press, so the
 * write starts now, and `copy` supplies its text. If `work` ends without calling `copy`, the clipboard is unchanged.
 */
export function copyLater(work: (copy: CopyText) => Promise<unknown>): void {
  let supply!: (text: Blob) => void;
  let cancel!: () => void;
  const content = new Promise<Blob>((resolve, reject) => ([supply, cancel] = [resolve, reject]));
  const written = (async () => navigator.clipboard.write([new ClipboardItem({ 'text/plain': content })]))();
  void Promise.allSettled([content, written]);
  void work((text) => {
    supply(new Blob([text], { type: 'text/plain' }));
    // Firefox has no ClipboardItem before version 127, and allows a late write instead.
    return written.catch(() => copyText(text));
  }).finally(cancel);
}
