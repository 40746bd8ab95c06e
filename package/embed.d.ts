// The types of the element that `embed.js` defines. `docs/embedding.md` explains its attributes.

/** Steps are counted from 1. All three are null outside a lesson. */
export interface LessonStep {
  lesson: string | null;
  step: number | null;
  steps: number | null;
}

/** Times are in seconds of the run. */
export interface State extends LessonStep {
  link: string;
  time: number;
  end: number;
  playing: boolean;
  /** The keys of the checks that have failed. */
  broken: string[];
}

export interface MovingPartsEventMap extends HTMLElementEventMap {
  ready: CustomEvent<State>;
  statechange: CustomEvent<State>;
  stepchange: CustomEvent<LessonStep>;
  checkbroken: CustomEvent<{ check: string; claim: string; time: number; why: string }>;
}

type GoToStep = (to?: number | "next" | "back") => void;
type Listen = <Name extends keyof MovingPartsEventMap>(
  name: Name,
  listener: (event: MovingPartsEventMap[Name]) => void,
  options?: boolean | AddEventListenerOptions,
) => void;

export interface MovingPartsElement extends HTMLElement {
  explainer: string;
  params: string;
  lesson: string;
  /** The address of a Markdown file with your own lesson: the attribute `lesson-src`. */
  lessonSrc: string;
  steps: string;
  /** The rows and panels, such as `play,scrub`. */
  show: string;
  /** The older name of `show`. Some minifiers drop the value of this attribute. */
  controls: string;
  theme: "" | "auto" | "light" | "dark";
  accent: string;
  loading: "" | "lazy" | "eager" | "click";
  /** The greatest width in pixels. */
  width: string;
  height: string;
  /** The address of an image that is shown until the figure has painted. */
  poster: string;
  /** The height to reserve at some widths, in pixels, such as `360:610 720:540`. */
  heights: string;
  src: string;
  label: string;
  autoplay: boolean;
  loop: boolean;
  /** Call it to go to a step, or assign a number to set the attribute. */
  get step(): GoToStep;
  set step(to: number | string | null);
  play(): void;
  pause(): void;
  seek(seconds: number): void;
  /** Gives null if the figure is removed, fails to load, or has not answered after a minute. */
  state(): Promise<State | null>;
  addEventListener: Listen & HTMLElement["addEventListener"];
}

type TextAttribute = "explainer" | "params" | "lesson" | "steps" | "show" | "controls" | "theme" | "accent" | "loading" | "src" | "label"
  | "poster" | "heights";

/** The element's attributes in JSX. They use none of React's types, which a project may lack. */
export interface MovingPartsAttributes extends Partial<Pick<MovingPartsElement, TextAttribute | "autoplay" | "loop">> {
  "lesson-src"?: string;
  /** Says that the poster plays the figure once. */
  "poster-plays"?: string;
  step?: number | string;
  width?: number | string;
  height?: number | string;
  id?: string;
  className?: string;
  style?: object;
  key?: number | string;
  ref?: { current: MovingPartsElement | null } | ((element: MovingPartsElement | null) => void);
  children?: unknown;
}

declare global {
  interface HTMLElementTagNameMap {
    "moving-parts": MovingPartsElement;
  }
}

// A project without React ignores this.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "moving-parts": MovingPartsAttributes;
    }
  }
}
