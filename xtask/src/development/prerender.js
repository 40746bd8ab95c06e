// The worker that makes the development build's generated files. Its one message has the compiled app, and a port for
// the calls of `loader.js`.
import init, { check, make, prepare } from "./app.js";

const repository = fetch("repository.txt", { cache: "no-cache" }).then((answer) => answer.text());

addEventListener("message", ({ data: module, ports: [calls] }) => {
  const prepared = init({ module_or_path: module }).then(async () => prepare(await repository));
  calls.onmessage = async ({ data: { name, path }, ports: [answer] }) => {
    try {
      await prepared;
      answer.postMessage({ value: name === "make" ? make(path) : check(path) });
    } catch (error) {
      answer.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}, { once: true });
