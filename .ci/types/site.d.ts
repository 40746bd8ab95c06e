// What the build, the page, the service worker and the package's command tell each other.

/** An entry of `files.json`. `xtask/src/file_list.rs` explains its fields. */
interface SiteFile {
  name: string;
  digest: string;
  bytes: number;
  gzip: number;
  role: "figure" | "frame" | "post" | "site";
  front: boolean;
  core: boolean;
  topic: string | null;
}

/** Gives the content of a file that is inside the page. Its name has no hash. */
type ReadFile = (name: string) => FileContent | Promise<FileContent>;
type FileContent = Uint8Array<ArrayBuffer> | undefined;

/** A wish is `all`, `front`, `core`, `rest` (the other files of no topic), `topic/SLUG` or `file/NAME`. */
interface WorkerRequest {
  call: "keep" | "measure" | "forget";
  wishes: string[];
}

/** The sizes of the files of some wishes: on the device, to download, and still to download. */
interface Stored {
  isKept: boolean;
  bytes: number;
  download: number;
  missing: number;
}

/** What a saved figure shows. `topics` has slugs with spaces between them, and `site` may be empty. */
interface SavedFigure {
  title: string;
  topics: string;
  /** Whether it shows a lesson or a panel, and whether that lesson is a teacher's own. */
  hasExtras: boolean;
  hasOwnLesson: boolean;
  isCalculator: boolean;
  query: string;
  link: string;
  site: string;
}

/** What the file for students shows. `topics` and `site` are as in `SavedFigure`. */
interface SavedLecture {
  title: string;
  topics: string;
  link: string;
  site: string;
}

/** A figure to measure or to draw at each of `widths`. `height` is its fixed height, or 0. */
interface PosterRequest {
  address: string;
  title: string;
  widths: number[];
  height: number;
  isMoving: boolean;
}
