/** Places in the layout that lazily loaded parts fill. The shell calls each function on every render; an empty place takes no space. */
export interface Places {
  /** Above the stage and the caption: the name of a scene or a recording. */
  bar?: () => unknown;
  /** A band directly above the stage, so that it never covers a server. */
  caption?: () => unknown;
  /** At the top of the side panel: the steps of a scene. */
  story?: () => unknown;
}
