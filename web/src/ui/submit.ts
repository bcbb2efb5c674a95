/**
 * Returns the click listener of a form's submit button. Use it instead of the event `submit`, which a sandbox without
 * `allow-forms` never fires.
 *
 * It also handles Enter in a field: the browser then clicks that button, unless the key ends an IME composition.
 */
export function submitWith(submit: (form: HTMLFormElement) => void): (click: Event) => void {
  return (click) => {
    click.preventDefault();
    const { form } = click.currentTarget as HTMLButtonElement;
    if (form && (form.noValidate || form.reportValidity())) submit(form);
  };
}
