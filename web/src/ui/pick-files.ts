/** Shows the file picker. Call it within the click or key press: WebKit ignores it after a lazy import. */
export function pickFiles(picked: (files: File[]) => void, webkitdirectory = false): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true, webkitdirectory });
  input.onchange = () => picked([...(input.files ?? [])]);
  input.click();
}
