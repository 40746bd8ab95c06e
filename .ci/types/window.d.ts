// What `boot.js` offers to the scripts after it, and to the app.
interface MovingPartsLoading {
  done(): void;
  crashed(report: string): void;
  failed(error: unknown): void;
  recover(): Promise<boolean>;
  beforeReload: object;
  /** `start.js` and the single file add these, so a saved figure lacks them. */
  lectureFile?(lecture: SavedLecture): Promise<string>;
  figureFile?(figure: SavedFigure): Promise<string>;
  figureBytes?(figure: SavedFigure): Promise<number>;
  figureHeights?(figure: PosterRequest): Promise<number[]>;
  figurePoster?(figure: PosterRequest): Promise<string>;
  /** Only the single file has these. */
  readFile?: ReadFile;
  /** The HTML that shows the figure of an address in a frame, in place of that address. */
  framedPage?(address: string): string;
  /** The files that an author publishes for figures of these topics, and the name of the page among them. */
  figureFolder?(topics: string): [name: string, content: Uint8Array][];
  pageName?(): string;
}

declare global {
  interface Window {
    movingPartsLoading: MovingPartsLoading;
  }
  interface Navigator {
    connection?: { saveData?: boolean };
  }
}

export {};
