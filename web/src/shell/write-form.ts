import { html, type TemplateResult } from 'lit';
import { leaderOf, proposalRefusal, recipientOf } from '../commands/actions';
import { nextWrite } from '../controller/next-write';
import type { UiController } from '../controller/ui-controller';
import { LIMITS } from '../engine/frame-layout';
import { WORDS } from '../i18n/format';
import { submitWith } from '../ui/submit';

/** The field for a value, and "Write". While the field is empty, the button names and writes the next value. */
export function writeForm(ui: UiController, answer: unknown): TemplateResult {
  const words = WORDS.deck;
  const refusal = proposalRefusal(ui);
  const recipient = recipientOf(ui);
  return html`<form class="propose">
    ${answer}
    <input name="value" type="text" autocomplete="off" spellcheck="false" maxlength=${LIMITS.valueLength} aria-label=${words.value} placeholder=${words.placeholder} />
    <button type="submit" data-part="propose" aria-disabled=${refusal !== null} title=${refusal ?? words.proposeAbout(recipient?.id ?? 0)} @click=${submitWith((form) => write(ui, form))}>
      ${words.propose.seen}<span class="next"> ${nextWrite(ui)}</span><span class="unseen">${recipient && refusal === null ? words.propose.unseen(recipient.id) : ''}</span>
    </button>
  </form>`;
}

function write(ui: UiController, form: HTMLFormElement): void {
  const field = form.elements.namedItem('value') as HTMLInputElement;
  // One press shows an entry at once. A client would first search for the leader, and would
  // repeat a cut-off leader's write on the other side.
  const recipient = recipientOf(ui) ?? (field.value ? undefined : leaderOf(ui));
  ui.run({
    refusal: proposalRefusal,
    run: () => {
      ui.propose(field.value || nextWrite(ui), recipient?.id);
      field.value = '';
    },
  });
}
