// Registers the service worker, and lets the page ask it.

// On a first visit, files for later visits are loaded once this page has all it needs.
const FIRST_VISIT_WAITS_MS = 3000;

async function register() {
  if (!navigator.serviceWorker.controller) await new Promise((done) => setTimeout(done, FIRST_VISIT_WAITS_MS));
  return navigator.serviceWorker.register("service-worker.js");
}

/** Fails where there are no service workers: without HTTPS, in a sandboxed frame, in some private windows. */
export const registered = register();

/**
 * Fails with the name of the worker's error.
 * @param {WorkerRequest["call"]} call @param {string[]} wishes
 * @returns {Promise<unknown>}
 */
export async function ask(call, wishes = []) {
  await registered;
  const [{ active }, { port1, port2 }] = [await navigator.serviceWorker.ready, new MessageChannel()];
  active?.postMessage({ call, wishes }, [port2]);
  return new Promise((done, fail) => {
    port1.onmessage = ({ data }) => data.error ? fail(new Error(data.error)) : done(data.value);
  });
}
