/** HTML that shows a moment of a run in someone's notes. */

export type NotesForm = 'iframe' | 'element';

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/**
 * `folder` is the site's URL with its final slash, or empty for files beside the notes. The element uses the classic script,
 * which loads from other hosts without CORS and from disk. The `div` makes Markdown treat the whole text as HTML.
 */
export function notesHtml(form: NotesForm, folder: string, fragment: string, title: string): string {
  const [site, run] = [escaped(folder), escaped(fragment)];
  if (form === 'iframe') return `<iframe src="${site}embed.html${run}" title="${escaped(title)}" width="100%" height="460" style="border: 0"></iframe>\n`;
  return `<div>
<script src="${site}raft-playground.iife.js" defer></script>
<raft-playground scenario="${run}"${site && ` full-page="${site}"`} style="height: 40rem"></raft-playground>
</div>
`;
}
