import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
  // This script has to start in old browsers, to tell their users that they are too old.
  { files: ["assets/boot.js", "assets/first-screen.js"], languageOptions: { ecmaVersion: 5, sourceType: "script", globals: { Promise: "readonly" } } },
];
