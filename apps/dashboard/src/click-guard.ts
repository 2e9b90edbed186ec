const pauseMs = 500;

/**
 * Keeps a click from reaching a button that has just moved under the pointer, or has just received the focus.
 *
 * @returns a function to call whenever the list's items move
 */
export function guardClicks(list: HTMLElement): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Unlike `disabled`, `aria-disabled` keeps the keyboard focus.
  const setPaused = (isPaused: boolean): void => {
    for (const button of list.querySelectorAll("button")) button.ariaDisabled = String(isPaused);
  };
  const onClick = (event: MouseEvent): void => {
    // A slow double-click or a held key can outlast the pause.
    if ((event.target as Element).ariaDisabled === "true" || event.detail > 1) event.stopPropagation();
  };
  list.addEventListener("click", onClick, { capture: true });
  list.addEventListener("keydown", (event) => {
    if (event.repeat && (event.key === "Enter" || event.key === " ")) event.preventDefault();
  });
  return () => {
    setPaused(true);
    clearTimeout(timer);
    timer = setTimeout(() => setPaused(false), pauseMs);
  };
}
