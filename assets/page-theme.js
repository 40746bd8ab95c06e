// The theme of the page around a figure. The build puts this file into the scripts that import it.

/**
 * Light text means a dark theme.
 * @param {Element} element
 */
export const themeAround = (element) => {
  try {
    const paper = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
    if (!paper) throw new Error("there is no canvas");
    paper.fillStyle = getComputedStyle(element).color;
    paper.fillRect(0, 0, 1, 1);
    const [red, green, blue] = paper.getImageData(0, 0, 1, 1).data;
    return red * 0.299 + green * 0.587 + blue * 0.114 > 140 ? "dark" : "light";
  } catch {
    return matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  }
};

/**
 * Calls `changed` when the colour of text that an element inherits may have changed. Pages switch their theme in many
 * ways, and each of them ends a transition. A hidden element has no transitions, so it counts when it appears, too.
 * @param {HTMLElement} element @param {() => void} changed
 */
export const watchTheme = (element, changed) => {
  element.style.setProperty("transition", "color 1ms", "important");
  element.addEventListener("transitionend", changed);
  new ResizeObserver(changed).observe(element);
};
