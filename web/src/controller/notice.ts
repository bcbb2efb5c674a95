/** How long a notice is shown. A module of its own, so that a browser test can import it without the controller. */
export const NOTICE_MS = 7_000;
